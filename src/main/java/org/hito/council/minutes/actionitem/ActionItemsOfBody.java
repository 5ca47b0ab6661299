package org.hito.council.minutes.actionitem;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.EarlierActionItems;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies a session with the status of the action items from the body's earlier sessions. */
@Component
class ActionItemsOfBody implements EarlierActionItems {

    private final ActionItemTable table;
    private final People people;
    private final CommunityCalendar calendar;
    private final MinutesAccess access;
    private final MinutesTable minutes;

    ActionItemsOfBody(
            ActionItemTable table,
            People people,
            CommunityCalendar calendar,
            MinutesAccess access,
            MinutesTable minutes) {
        this.minutes = minutes;
        this.access = access;
        this.table = table;
        this.people = people;
        this.calendar = calendar;
    }

    @Override
    public List<AgreedLine> of(Session session) {
        List<ActionItem> tasks = readable(table.sinceLastSession(session.body()));
        Map<UUID, PersonView> names = people.all(tasks.stream()
                .map(it -> it.what().person())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        return tasks.stream().map(it -> line(it, names)).toList();
    }

    /** Leaves out what was agreed on a point in which the current user has a conflict of interest. */
    private List<ActionItem> readable(List<ActionItem> tasks) {
        Map<UUID, Set<Integer>> hidden =
                minutes.all(tasks.stream().map(ActionItem::minutes).distinct().toList()).stream()
                        .collect(Collectors.toMap(Minutes::id, access::hiddenPoints));
        return tasks.stream()
                .filter(it -> !hidden.getOrDefault(it.minutes(), Set.of()).contains(it.point()))
                .toList();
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
