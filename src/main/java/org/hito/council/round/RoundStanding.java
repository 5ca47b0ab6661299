package org.hito.council.round;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hito.council.item.Successions;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.springframework.util.function.SingletonSupplier;

/** What the acting person is to some rounds, read once for all of them, and nothing before it is asked for. */
public final class RoundStanding {

    private final UUID person;
    private final Instant now;
    private final SingletonSupplier<Set<UUID>> chaired;
    private final SingletonSupplier<Set<UUID>> recused;
    private final SingletonSupplier<Map<UUID, InitiativeStatus>> initiatives;
    private final SingletonSupplier<Successions.Links> successions;
    private final Predicate<Round> audited;
    private final Function<UUID, Optional<Room>> roomOfRound;
    private final Map<UUID, Optional<Room>> rooms = new HashMap<>();

    /**
     * @param chaired bodies that the person chairs today
     * @param recused items in whose last round the person has a conflict of interest
     * @param initiatives where the initiatives of the rounds stand
     * @param successions of the items of the rounds
     * @param audited whether the person reads who voted what before others do
     */
    RoundStanding(
            UUID person,
            Instant now,
            Supplier<Set<UUID>> chaired,
            Supplier<Set<UUID>> recused,
            Supplier<Map<UUID, InitiativeStatus>> initiatives,
            Supplier<Successions.Links> successions,
            Predicate<Round> audited,
            Function<UUID, Optional<Room>> roomOfRound) {
        this.roomOfRound = roomOfRound;
        this.person = person;
        this.now = now;
        this.chaired = SingletonSupplier.of(chaired);
        this.recused = SingletonSupplier.of(recused);
        this.initiatives = SingletonSupplier.of(initiatives);
        this.successions = SingletonSupplier.of(successions);
        this.audited = audited;
    }

    public UUID person() {
        return person;
    }

    public Instant now() {
        return now;
    }

    public Successions.Links successions() {
        return successions.obtain();
    }

    /** The person has a conflict of interest, in this round or in the last one on its item, and reads no papers. */
    public boolean papersClosed(Round round) {
        return round.papersClosedTo(person)
                || recused.obtain().contains(round.item().id());
    }

    /** Who voted what is told to the person. */
    public boolean readsBallots(Round round) {
        return round.ballotsAreShown() || audited.test(round);
    }

    /** Not even the count is told to the person. */
    public boolean countIsSealed(Round round) {
        return round.countIsSealed() && !audited.test(round);
    }

    /** Whether the person chairs the round's body today and is not recused from its item. */
    Permission chairsToday(Round round) {
        boolean chairs = chaired.obtain().contains(round.item().body());
        return Permission.granted()
                .unless(!chairs, () -> new NotAllowed("problem.not-the-chair"))
                .unless(chairs && isRecused(round), () -> new NotAllowed("problem.recused"));
    }

    /** Who is in the room, while a session is voting on the round. */
    Optional<Room> room(Round round) {
        return round.open() && round.call().inSession()
                ? rooms.computeIfAbsent(round.id(), roomOfRound)
                : Optional.empty();
    }

    /** Whether the person presides over the vote and is not recused from it. */
    boolean presides(Round round) {
        return room(round)
                .map(it -> person.equals(it.chair()) && round.isImpartial(person))
                .orElseGet(() -> round.isChairedBy(person));
    }

    /** Votes rest while the initiative is on hold, and end with it. */
    Permission worked(Round round, Permission permission) {
        UUID initiative = round.item().initiative();
        InitiativeStatus status = initiative == null || !permission.isGranted()
                ? null
                : initiatives.obtain().get(initiative);
        return status == null ? permission : status.work();
    }

    private boolean isRecused(Round round) {
        return round.seatFor(person).filter(RollSeat::recused).isPresent() || papersClosed(round);
    }
}
