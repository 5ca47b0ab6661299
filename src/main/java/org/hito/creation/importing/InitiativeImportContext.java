package org.hito.creation.importing;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The initiative and its import record, as loaded for the commands that change or confirm the import.
 *
 * @param recorded null if the initiative began in Hito
 */
public record InitiativeImportContext(
        Initiative initiative, @Nullable InitiativeImport recorded) {

    /** Throws {@link InitiativeNotImported} if the initiative began here. */
    public InitiativeImport arrival() {
        if (recorded == null) {
            throw new InitiativeNotImported();
        }
        return recorded;
    }

    @Component
    @LocksInitiative
    static class Loader implements SubjectLoader<InitiativeImportContext> {

        private final InitiativeAccess access;
        private final InitiativeImportTable importTable;

        Loader(InitiativeAccess access, InitiativeImportTable importTable) {
            this.access = access;
            this.importTable = importTable;
        }

        @Override
        public InitiativeImportContext find(Target target) {
            Initiative initiative = access.visible(target.id("problem.initiative-not-found"));
            return new InitiativeImportContext(
                    initiative, importTable.of(initiative.id()).orElse(null));
        }

        @Override
        public String page(InitiativeImportContext subject) {
            return "/initiatives/" + subject.initiative().id() + "/arrival";
        }

        @Override
        public String title(InitiativeImportContext subject) {
            return subject.initiative().name();
        }

        @Override
        public UUID initiative(InitiativeImportContext subject) {
            return subject.initiative().id();
        }
    }
}
