package org.hito.council.minutes.draft;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.actionitem.SyncActionItems;
import org.hito.council.minutes.comment.DraftReaders;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.SessionReader;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.springframework.stereotype.Component;

/**
 * Lists who can be assigned an action item: the body's members, the attendees, the secretary, and the teams of the
 * initiatives on the agenda.
 */
@Component
class ActionItemAssignees {

    private final DraftReaders readers;
    private final SessionReader sessions;
    private final SyncActionItems syncActionItems;
    private final Team team;
    private final People people;
    private final Bodies bodies;

    ActionItemAssignees(
            DraftReaders readers,
            SessionReader sessions,
            SyncActionItems syncActionItems,
            Team team,
            People people,
            Bodies bodies) {
        this.readers = readers;
        this.sessions = sessions;
        this.syncActionItems = syncActionItems;
        this.team = team;
        this.people = people;
        this.bodies = bodies;
    }

    /** Returns them sorted by name. A person who has left is included while the minutes still name them. */
    List<PersonView> of(Minutes minutes) {
        Set<UUID> all = new HashSet<>(readers.of(minutes));
        all.add(minutes.secretary());
        all.add(minutes.chair());
        if (minutes.session() != null) {
            team.of(sessions.of(minutes.session()).agenda().stream()
                            .map(AgendaPoint::initiative)
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList())
                    .forEach(it -> all.add(it.person()));
        }
        Body body = bodies.get(minutes.body());
        if (body.advisory() && body.initiative() != null) {
            team.of(body.initiative()).forEach(it -> all.add(it.person()));
        }
        Set<UUID> named = new HashSet<>();
        syncActionItems.of(minutes.id()).stream()
                .map(it -> it.what().person())
                .filter(Objects::nonNull)
                .forEach(named::add);
        all.addAll(named);
        return people.all(all).values().stream()
                .filter(it -> it.enabled() || named.contains(it.id()))
                .sorted(Comparator.comparing(PersonView::displayName))
                .toList();
    }
}
