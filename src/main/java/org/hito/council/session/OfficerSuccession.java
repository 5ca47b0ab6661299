package org.hito.council.session;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Position;
import org.jspecify.annotations.Nullable;

/**
 * Decides who holds the offices of an open session. Nobody holds both, and a member holds one only while present.
 *
 * @param session as it was before the change
 * @param seats the attendance after the change
 * @param eligible the people who could hold an office after the change
 */
record OfficerSuccession(Session session, List<SessionSeat> seats, Set<UUID> eligible) {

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
        return before.with(Office.CHAIR, chair, regularChair(seats).noneMatch(it -> it.equals(chair)), now)
                .with(Office.SECRETARY, secretary, !session.secretary().equals(secretary), now);
    }

    /** The body's chair takes over on arrival. Otherwise the office only changes hands if somebody is named or leaves. */
    private @Nullable UUID chair(@Nullable UUID named, UUID secretary) {
        List<UUID> present = present(seats).toList();
        return Stream.of(
                        Stream.ofNullable(named),
                        regularChair(seats).filter(it -> !session.sitting().containsValue(it)),
                        session.officers().current(Office.CHAIR).stream(),
                        present.stream().filter(it -> !it.equals(secretary)))
                .flatMap(it -> it)
                .filter(it -> eligible.contains(it) && present.contains(it))
                .findFirst()
                .orElse(null);
    }

    static Stream<UUID> regularChair(List<SessionSeat> seats) {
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
