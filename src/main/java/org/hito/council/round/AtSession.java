package org.hito.council.round;

import java.util.Optional;
import java.util.UUID;

/** What rounds ask of the session that votes on them; implemented by the package that owns sessions. */
public interface AtSession {

    /** The item is the point that a session has open now. */
    boolean isOpen(UUID item);

    /** The item is a session's to take up: it waits on an agenda, or for one because it is never asked in writing. */
    boolean isOnAgenda(UUID item);

    /** The person sits at the session of that round for that seat, now. */
    boolean isPresent(UUID round, UUID seat, UUID person);

    /** The session that votes on that round, or on whose agenda its item waits. */
    Optional<UUID> of(UUID round, UUID item);

    /** Who is at the session of that round. Empty if no session with recorded officers voted on it. */
    Optional<Room> room(UUID round);

    /** Hands were shown in that round; who showed one may object until it is counted. */
    boolean hasHands(UUID round);

    /** The acting person may open the page of that session. */
    boolean isSeen(UUID session);

    /** The page of the round's session, if there is one and the current user may open it. */
    default Optional<String> page(Round round) {
        return of(round.id(), round.item().id()).filter(this::isSeen).map(it -> "/sessions/" + it);
    }
}
