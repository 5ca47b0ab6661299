package org.hito.initiative.list;

import java.util.List;
import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.springframework.stereotype.Component;

/**
 * The initiatives that the current user can choose from in a form that asks for one. If the request already names an
 * initiative, it is the only one.
 */
public record SelectableInitiatives(List<Initiative> all) {

    public Initiative first() {
        return all.get(0);
    }

    public List<FormOption> options() {
        return TeamAccess.options(all);
    }

    /** Throws if the current user may record nothing in the named initiative, or in any. */
    @Component
    @LocksInitiative
    static class Loader implements SubjectLoader<SelectableInitiatives> {

        private final TeamAccess team;

        Loader(TeamAccess team) {
            this.team = team;
        }

        @Override
        public SelectableInitiatives find(Target target) {
            return new SelectableInitiatives(
                    team.recordable(target.hasId() ? target.id("problem.initiative-not-found") : null));
        }

        @Override
        public String page(SelectableInitiatives initiatives) {
            return "/initiatives/" + initiatives.first().id();
        }

        @Override
        public String title(SelectableInitiatives initiatives) {
            return initiatives.first().name();
        }

        @Override
        public UUID initiative(SelectableInitiatives initiatives) {
            return initiatives.first().id();
        }
    }
}
