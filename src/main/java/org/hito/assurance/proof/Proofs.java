package org.hito.assurance.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.springframework.stereotype.Component;

/** Proofs for those who may read all that is in them. */
@Component
public class Proofs {

    /** Writes a proof. */
    interface Content {

        /** @param percent hears how much is written */
        void to(OutputStream out, IntConsumer percent) throws IOException;
    }

    /** One that may be handed out; nothing of it has been gathered yet. */
    public static final class Proof {

        private final String name;
        private final String file;
        private final Content content;

        Proof(String name, String file, Content content) {
            this.name = name;
            this.file = file;
            this.content = content;
        }

        public String name() {
            return name;
        }

        public String file() {
            return file + ".zip";
        }

        /** @param percent hears how much is written */
        public void writeTo(OutputStream out, IntConsumer percent) throws IOException {
            content.to(out, percent);
        }
    }

    private final ScopeOfDecision decisions;
    private final ScopeOfInitiative initiatives;
    private final ScopeOfEverything everything;
    private final GatherProof gather;
    private final WriteProof write;
    private final CurrentActor actor;

    Proofs(
            ScopeOfDecision decisions,
            ScopeOfInitiative initiatives,
            ScopeOfEverything everything,
            GatherProof gather,
            WriteProof write,
            CurrentActor actor) {
        this.decisions = decisions;
        this.initiatives = initiatives;
        this.everything = everything;
        this.gather = gather;
        this.write = write;
        this.actor = actor;
    }

    public Proof ofDecision(UUID round) {
        return of(decisions.of(round));
    }

    public Proof ofInitiative(UUID initiative) {
        return of(initiatives.of(initiative));
    }

    /** What belongs to it is looked for as it is written, since that takes long, in the name of whoever asked. */
    public Proof ofEverything() {
        Actor asking = actor.get();
        return new Proof(
                everything.name(),
                ScopeOfEverything.FILE,
                (out, percent) -> write.to(out, gather.of(actor.as(asking, everything::all)), percent));
    }

    public Proof ofExcerpt(Excerpt excerpt) {
        return new Proof(excerpt.name(), excerpt.file(), (out, percent) -> write.to(out, gather.of(excerpt), percent));
    }

    private Proof of(Scope scope) {
        return new Proof(scope.name(), scope.file(), (out, percent) -> write.to(out, gather.of(scope), percent));
    }

    /** SHA-256 (hex) of the program that lies in each of them. */
    public String program() {
        return Bundled.PROGRAM.sha256();
    }
}
