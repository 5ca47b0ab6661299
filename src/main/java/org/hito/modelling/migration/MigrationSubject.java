package org.hito.modelling.migration;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * The initiative that a migration command acts on: its id and name, how much of it the current user may see, and whether
 * they may migrate it.
 */
public record MigrationSubject(UUID id, String name, InitiativeAccess.Sight sight, Permission permission) {

    /** Loads it for everybody who sees at least its name. Its director and administrators may migrate it. */
    @Component
    @LocksInitiative
    public static class Loader implements SubjectLoader<MigrationSubject> {

        private static final String NOT_FOUND = "problem.initiative-not-found";

        private final Initiatives initiatives;
        private final InitiativeAccess access;
        private final People people;

        Loader(Initiatives initiatives, InitiativeAccess access, People people) {
            this.initiatives = initiatives;
            this.access = access;
            this.people = people;
        }

        @Override
        public MigrationSubject find(Target target) {
            Initiative initiative = initiatives.get(target.id(NOT_FOUND));
            InitiativeAccess.Sight sight = access.sight(initiative);
            if (sight == InitiativeAccess.Sight.NONE) {
                throw new NotFound(NOT_FOUND);
            }
            return new MigrationSubject(
                    initiative.id(),
                    initiative.name(),
                    sight,
                    people.current().has(Role.ADMINISTRATOR)
                            ? Permission.granted()
                            : access.permission(initiative, TeamRole.DIRECTOR));
        }

        @Override
        public String page(MigrationSubject subject) {
            return "/initiatives/" + subject.id() + "/migration";
        }
    }
}
