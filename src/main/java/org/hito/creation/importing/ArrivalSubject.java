package org.hito.creation.importing;

import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The subject of commands on an initiative's import.
 *
 * @param recorded null if the initiative began in Hito
 */
public record ArrivalSubject(Initiative initiative, @Nullable Arrival recorded) {

    /** Throws {@link NotBroughtIn} if the initiative began here. */
    public Arrival arrival() {
        if (recorded == null) {
            throw new NotBroughtIn();
        }
        return recorded;
    }

    @Component
    static class Loader implements SubjectLoader<ArrivalSubject> {

        private final InitiativeAccess access;
        private final ArrivalRegister arrivals;

        Loader(InitiativeAccess access, ArrivalRegister arrivals) {
            this.access = access;
            this.arrivals = arrivals;
        }

        @Override
        public ArrivalSubject find(Target target) {
            Initiative initiative = access.visible(target.id("problem.initiative-not-found"));
            return new ArrivalSubject(initiative, arrivals.of(initiative.id()).orElse(null));
        }

        @Override
        public String page(ArrivalSubject subject) {
            return "/initiatives/" + subject.initiative().id() + "/arrival";
        }

        @Override
        public String title(ArrivalSubject subject) {
            return subject.initiative().name();
        }

        @Override
        public UUID initiative(ArrivalSubject subject) {
            return subject.initiative().id();
        }
    }
}
