package org.hito.operation.year;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.InitiativeAccess;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.CurrentUser;
import org.hito.workflow.deadline.Deadline;
import org.springframework.stereotype.Component;

/** Hides the due dates of an annual plan from council members who are recused from its initiative, as {@link VisibleYears} does. */
@Component
public class ReadableYearDeadlines {

    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final CurrentUser currentUser;

    ReadableYearDeadlines(InitiativeAccess access, RoundAccess rounds, CurrentUser currentUser) {
        this.access = access;
        this.rounds = rounds;
        this.currentUser = currentUser;
    }

    public List<Deadline> of(List<Deadline> found) {
        if (found.stream().allMatch(Deadline::mine)
                || access.bodiesOf(currentUser.person()).isEmpty()) {
            return found;
        }
        Map<UUID, RestrictedDocuments> closed = rounds.restrictedDocuments(
                found.stream().map(Deadline::initiative).distinct().toList());
        return found.stream()
                .filter(it -> it.mine()
                        || !closed.getOrDefault(it.initiative(), RestrictedDocuments.NONE)
                                .all())
                .toList();
    }
}
