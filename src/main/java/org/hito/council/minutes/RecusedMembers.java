package org.hito.council.minutes;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundList;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.SessionReader;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.springframework.stereotype.Component;

/**
 * Finds the council members who have a conflict of interest in an agenda item. They can still read its text in the
 * minutes, so the edit page names them.
 */
@Component
public class RecusedMembers {

    private final SessionReader sessions;
    private final RoundList rounds;
    private final People people;

    RecusedMembers(SessionReader sessions, RoundList rounds, People people) {
        this.sessions = sessions;
        this.rounds = rounds;
        this.people = people;
    }

    public List<String> names(Minutes minutes, int point) {
        Stream<UUID> items = minutes.session() == null
                ? Stream.ofNullable(minutes.round())
                        .filter(it -> point == 1)
                        .map(it -> rounds.get(it).item().id())
                : sessions.of(minutes.session()).agenda().stream()
                        .filter(it -> it.number() == point)
                        .map(AgendaPoint::item);
        Set<UUID> recused = items.flatMap(it -> rounds.last(it).stream())
                .flatMap(round -> round.roll().stream()
                        .flatMap(it -> Stream.ofNullable(it.holder()))
                        .filter(round.secrecy()::documentsHiddenFrom))
                .collect(Collectors.toSet());
        return people.all(recused).values().stream()
                .map(PersonView::displayName)
                .sorted()
                .toList();
    }
}
