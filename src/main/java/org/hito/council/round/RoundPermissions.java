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
import org.hito.council.item.SupersededDecisions;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.util.function.SingletonSupplier;

/** The current user's roles and permissions for a set of rounds. Each fact is loaded lazily, once for all rounds. */
public final class RoundPermissions {

    private final UUID person;
    private final Instant now;
    private final SingletonSupplier<Set<UUID>> chaired;
    private final SingletonSupplier<Set<UUID>> recused;
    private final SingletonSupplier<Map<UUID, InitiativeStatus>> initiatives;
    private final SingletonSupplier<SupersededDecisions.Links> successions;
    private final Predicate<Round> audited;
    private final Function<UUID, Optional<SessionPresence>> roomOfRound;
    private final Map<UUID, Optional<SessionPresence>> rooms = new HashMap<>();

    /**
     * @param chaired bodies that the user chairs today
     * @param recused matters in whose subject the user has a conflict of interest
     * @param initiatives the status of each round's initiative
     * @param successions the superseded and superseding matters
     * @param audited whether the user sees who voted what before others do
     */
    RoundPermissions(
            UUID person,
            Instant now,
            Supplier<Set<UUID>> chaired,
            Supplier<Set<UUID>> recused,
            Supplier<Map<UUID, InitiativeStatus>> initiatives,
            Supplier<SupersededDecisions.Links> successions,
            Predicate<Round> audited,
            Function<UUID, Optional<SessionPresence>> roomOfRound) {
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

    public SupersededDecisions.Links successions() {
        return successions.obtain();
    }

    /** Whether the user may not read the documents, because of a conflict of interest in the matter's subject. */
    public boolean documentsHidden(Round round) {
        return recused.obtain().contains(round.item().id());
    }

    /** Whether the user may see who voted what. */
    public boolean readsBallots(Round round) {
        return round.secrecy().ballotsAreShown() || audited.test(round);
    }

    /** Whether even the count is hidden from the user. */
    public boolean countIsSealed(Round round) {
        return round.secrecy().countIsSealed() && !audited.test(round);
    }

    /** Whether the person chairs the round's body today and is not recused from its item. */
    Permission chairsToday(Round round) {
        boolean chairs = chaired.obtain().contains(round.item().body());
        return Permission.granted()
                .unless(!chairs, () -> new NotAllowed("problem.not-the-chair"))
                .unless(chairs && isRecused(round), () -> new NotAllowed("problem.recused"));
    }

    /** Who is in the room, while a session is voting on the round. */
    public Optional<SessionPresence> presence(Round round) {
        return round.open() && round.call().inSession()
                ? rooms.computeIfAbsent(round.id(), roomOfRound)
                : Optional.empty();
    }

    /** Whether the person presides over the vote and is not recused from it. */
    boolean presides(Round round) {
        return presence(round)
                .map(it -> person.equals(it.chair()) && round.rights().isImpartial(person))
                .orElseGet(() -> round.rights().isChairedBy(person));
    }

    /** Denies the permission if the round's initiative is on hold or has ended. */
    public Permission whileInitiativeActive(Round round, Permission permission) {
        UUID initiative = round.item().initiative();
        InitiativeStatus status = initiative == null || !permission.isGranted()
                ? null
                : initiatives.obtain().get(initiative);
        return status == null ? permission : status.workPermission();
    }

    private boolean isRecused(Round round) {
        return round.seatFor(person).filter(RollSeat::recused).isPresent() || documentsHidden(round);
    }
}
