package org.hito.council.minutes.actionitem;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.EarlierActionItems;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies a session with the status of the action items from the body's earlier sessions. */
@Component
class ActionItemsOfBody implements EarlierActionItems {

    private final ActionItemTable table;
    private final People people;
    private final CommunityCalendar calendar;

    ActionItemsOfBody(ActionItemTable table, People people, CommunityCalendar calendar) {
        this.table = table;
        this.people = people;
        this.calendar = calendar;
    }

    @Override
    public List<AgreedLine> of(Session session) {
        List<ActionItem> tasks = table.sinceLastSession(session.body());
        Map<UUID, PersonView> names = people.all(tasks.stream()
                .map(it -> it.what().person())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        return tasks.stream().map(it -> line(it, names)).toList();
    }

    private AgreedLine line(ActionItem it, Map<UUID, PersonView> names) {
        ActionItemDetails what = it.what();
        PersonView person = what.person() == null ? null : names.get(what.person());
        boolean late = it.status() == AgreedStatus.OPEN && calendar.past(what.until());
        return new AgreedLine(
                what.text(),
                person == null ? Objects.requireNonNullElse(what.name(), "") : person.displayName(),
                what.until(),
                late ? "LATE" : it.status().name(),
                it.outcome() == null ? null : it.outcome().told());
    }
}
