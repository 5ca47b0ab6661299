package org.hito.council.session.officer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Position;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Office;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.jspecify.annotations.Nullable;

/**
 * Decides who acts as chair and as secretary of a running council session when people arrive, leave or are named.
 * Nobody has both roles, and a council member has one only while present.
 *
 * @param session as it was before the change
 * @param seats the attendance after the change
 * @param eligible the people who could hold an office after the change
 */
public record OfficerSuccession(Session session, List<SessionSeat> seats, Set<UUID> eligible) {

    /** @param named the people who were just named, if any */
    Officers resolve(Map<Office, UUID> named, Instant now) {
        UUID secretaryBefore = named.getOrDefault(Office.SECRETARY, session.currentSecretary());
        UUID chair = chair(named.get(Office.CHAIR), secretaryBefore);
        UUID secretary = Stream.of(Stream.of(secretaryBefore), present(seats), Stream.of(session.secretary()))
                .flatMap(it -> it)
                .filter(it -> eligible.contains(it) && !it.equals(chair))
                .findFirst()
                .orElse(null);
        Officers before = session.started() == null ? Officers.NONE : session.officers();
        Officers chaired = handOver(before, Office.CHAIR, chair, named, now);
        return handOver(chaired, Office.SECRETARY, secretary, named, now);
    }

    /** Before the first point, a named officer replaces the default one, who then does not appear in the minutes. */
    private Officers handOver(
            Officers before, Office office, @Nullable UUID person, Map<Office, UUID> named, Instant now) {
        boolean acting = office == Office.CHAIR
                ? regularChair(seats).noneMatch(it -> it.equals(person))
                : !session.secretary().equals(person);
        boolean beforeFirstPoint = session.agenda().stream()
                .allMatch(it -> it.round() == null
                        && (it.status() == AgendaStatus.WAITING || it.status() == AgendaStatus.LEFT_OUT));
        boolean replaces = named.containsKey(office) && beforeFirstPoint;
        return (replaces && person != null ? before.replacing(office, person, acting) : before)
                .with(office, person, acting, now);
    }

    /**
     * The body's chair takes over on arrival. Otherwise the office only changes hands if another person is named or its
     * holder leaves.
     */
    private @Nullable UUID chair(@Nullable UUID named, UUID secretary) {
        List<UUID> present = present(seats).toList();
        return Stream.of(
                        Stream.ofNullable(named),
                        regularChair(seats)
                                .filter(it -> !session.presentBySeat().containsValue(it)),
                        session.officers().current(Office.CHAIR).stream(),
                        present.stream().filter(it -> !it.equals(secretary)))
                .flatMap(it -> it)
                .filter(it -> eligible.contains(it) && present.contains(it))
                .findFirst()
                .orElse(null);
    }

    public static Stream<UUID> regularChair(List<SessionSeat> seats) {
        return seats.stream()
                .filter(it -> it.position() == Position.CHAIR)
                .flatMap(it -> Stream.ofNullable(it.holder()));
    }

    /** The people who are present, in order of precedence. */
    static Stream<UUID> present(List<SessionSeat> seats) {
        return seats.stream()
                .filter(SessionSeat::present)
                .sorted(SessionSeat.PRECEDENCE)
                .flatMap(it -> Stream.ofNullable(it.person()));
    }
}
