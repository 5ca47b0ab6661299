package org.hito.operation.founding;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.PersonAdded;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Shows administrators which named advisers have no account. When one is created, it reopens the task to name advisers, with
 * that person proposed.
 */
@Component
class AdvisersWithoutAccount implements PendingActions {

    private final Foundings foundings;
    private final AdvisersDraft draft;
    private final OpenFoundings open;
    private final Initiatives initiatives;
    private final People people;
    private final CommunityCalendar calendar;

    AdvisersWithoutAccount(
            Foundings foundings,
            AdvisersDraft draft,
            OpenFoundings open,
            Initiatives initiatives,
            People people,
            CommunityCalendar calendar) {
        this.foundings = foundings;
        this.draft = draft;
        this.open = open;
        this.initiatives = initiatives;
        this.people = people;
        this.calendar = calendar;
    }

    @Override
    public List<PendingAction> mine() {
        return people.current().has(Role.ADMINISTRATOR)
                ? incomplete().stream().flatMap(it -> line(it).stream()).toList()
                : List.of();
    }

    private List<PendingAction> line(Initiative initiative) {
        List<String> names = draft.withoutAccount(initiative.id());
        return names.isEmpty()
                ? List.of()
                : List.of(new PendingAction(
                        "founding.accounts.awaited",
                        Map.of("names", String.join(", ", names), "initiative", initiative.name()),
                        "/people/new"));
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(PersonAdded event) {
        incomplete().stream()
                .filter(it -> draft.of(it.id()).places().stream()
                        .anyMatch(place -> event.person().equals(place.person())))
                .flatMap(it -> foundings.of(it.id(), Founded.ADVISERS).stream())
                .forEach(open::reopen);
    }

    /** The initiatives that completed the task to name advisers and still have vacant seats. */
    private List<Initiative> incomplete() {
        return initiatives.all(foundings.withoutAllAdvisers(calendar.today()));
    }
}
