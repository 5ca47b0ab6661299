package org.hito.assurance.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import java.util.function.IntConsumer;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.print.Rendering;
import org.springframework.stereotype.Component;

/**
 * Creates proofs: ZIP files with records, their audit entries and signed checkpoints, which auditors verify offline. The
 * user must be allowed to read all of their contents.
 */
@Component
public class Proofs {

    /** Writes a proof. */
    interface Content {

        /** @param percent receives the progress */
        void to(OutputStream out, IntConsumer percent) throws IOException;
    }

    /** A proof that the user may download. Its contents are not collected until it is written. */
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

        /**
         * All its documents are rendered in one place.
         *
         * @param percent receives the progress
         */
        public void writeTo(OutputStream out, IntConsumer percent) {
            Rendering.run(() -> {
                content.to(out, percent);
                return out;
            });
        }
    }

    private final DecisionProofScope decisions;
    private final InitiativeProofScope initiatives;
    private final CommunityProofScope communityProofScope;
    private final ProofContentsLoader proofContentsLoader;
    private final ProofContentsWriter proofContentsWriter;
    private final CurrentUser currentUser;

    Proofs(
            DecisionProofScope decisions,
            InitiativeProofScope initiatives,
            CommunityProofScope communityProofScope,
            ProofContentsLoader proofContentsLoader,
            ProofContentsWriter proofContentsWriter,
            CurrentUser currentUser) {
        this.decisions = decisions;
        this.initiatives = initiatives;
        this.communityProofScope = communityProofScope;
        this.proofContentsLoader = proofContentsLoader;
        this.proofContentsWriter = proofContentsWriter;
        this.currentUser = currentUser;
    }

    public Proof ofDecision(UUID round) {
        return of(decisions.of(round));
    }

    public Proof ofInitiative(UUID initiative) {
        return of(initiatives.of(initiative));
    }

    /** The community-wide proof. Finding its contents is slow, so that happens when it is written, as the requesting user. */
    public Proof ofEverything() {
        ActingUser asking = currentUser.get();
        return new Proof(
                communityProofScope.name(),
                CommunityProofScope.FILE,
                (out, percent) -> proofContentsWriter.to(
                        out, proofContentsLoader.of(currentUser.as(asking, communityProofScope::all)), percent));
    }

    public Proof ofExcerpt(Excerpt excerpt) {
        return new Proof(
                excerpt.name(),
                excerpt.file(),
                (out, percent) -> proofContentsWriter.to(out, proofContentsLoader.of(excerpt), percent));
    }

    private Proof of(ProofScope proofScope) {
        return new Proof(
                proofScope.name(),
                proofScope.file(),
                (out, percent) -> proofContentsWriter.to(out, proofContentsLoader.of(proofScope), percent));
    }

    /** The SHA-256 (hex) of the verifier program in every proof. */
    public String program() {
        return BundledProofFile.PROGRAM.sha256();
    }
}
