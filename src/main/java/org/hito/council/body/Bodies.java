package org.hito.council.body;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.community.CommunitySettings;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.springframework.stereotype.Component;

/** Loads bodies (councils and committees) and their current members, for other modules and for pages. */
@Component
public class Bodies implements SeatsOfPerson {

    private final BodyTable table;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;
    private final CommunitySettings settings;

    Bodies(BodyTable table, CommunityCalendar calendar, AsOfReader asOfReader, CommunitySettings settings) {
        this.table = table;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
        this.settings = settings;
    }

    public List<Body> all() {
        return RequestCache.read(new All(), () -> table.all(calendar.today()));
    }

    /** The council that receives new initiatives and model releases: the chosen one, or else the first that was created. */
    public Optional<UUID> communityCouncil() {
        List<UUID> candidates = communityCouncils().stream().map(Body::id).toList();
        return settings.stored(PromoterCouncilSetting.NAME)
                .map(UUID::fromString)
                .filter(candidates::contains)
                .or(() -> candidates.stream().findFirst());
    }

    /** The active promoter councils that belong to no single initiative, oldest first. */
    public List<Body> communityCouncils() {
        return all().stream()
                .filter(it -> it.kind() == BodyKind.PROMOTER_COUNCIL && it.initiative() == null && !it.retired())
                .sorted(Comparator.comparing(Body::createdAt)
                        .thenComparing(it -> it.id().toString()))
                .toList();
    }

    public Body get(UUID id) {
        return asOfReader.readExisting(
                "council_body",
                "id",
                id,
                () -> RequestCache.read(new BodyOf(id), () -> table.get(id, calendar.today())));
    }

    /** Keeps the body's seats and rule as they are until the transaction ends. */
    public Body lock(UUID id) {
        return table.lock(id, calendar.today());
    }

    /** The bodies' names by id. Unknown ids are omitted. */
    public Map<UUID, String> names(Collection<UUID> ids) {
        return table.names(ids);
    }

    /** The seats in their order, as held today. */
    public List<Seat> seats(UUID body) {
        return RequestCache.read(new SeatsIn(body), () -> table.seats(body, calendar.today()));
    }

    /** The state behind the ETag that a body's rule and seats share. */
    Object editableState(Body body) {
        return List.of(body.id(), body.ruleVersion(), seats(body.id()));
    }

    /** Whether the body has a chair, who opens sessions and signs minutes, and at least one other member. */
    public boolean canDecide(UUID body) {
        List<Seat> held = seats(body).stream().filter(it -> it.holder() != null).toList();
        return held.size() > 1 && held.stream().anyMatch(it -> it.position() == Position.CHAIR);
    }

    /** These seats, and all seats of these bodies, as held today. */
    List<Seat> seats(Collection<UUID> seatsOrBodies) {
        return table.seats(seatsOrBodies, calendar.today());
    }

    /** The seats elected as chair whose term has not begun, with its first day. */
    public Map<UUID, LocalDate> chairsElect(UUID body) {
        return table.chairsAfter(body, calendar.today());
    }

    @Override
    public List<HeldSeat> seatsOf(UUID person) {
        return asOfReader.now(() -> seatsAsOf(person));
    }

    @Override
    public List<HeldSeat> seatsAsOf(UUID person) {
        return RequestCache.read(
                new SeatsOf(person),
                () -> table.heldBy(Set.of(person), calendar.today()).getOrDefault(person, List.of()));
    }

    @Override
    public Map<UUID, List<HeldSeat>> seatsAsOf(Collection<UUID> people) {
        return people.isEmpty() ? Map.of() : table.heldBy(people, calendar.today());
    }

    private record SeatsOf(UUID person) {}

    private record All() {}

    private record SeatsIn(UUID body) {}

    private record BodyOf(UUID id) {}

    /** Bodies that the person chairs today. */
    public Set<UUID> chairedBy(UUID person) {
        return seatsOf(person).stream()
                .filter(seat -> seat.position().equals(Position.CHAIR.name()))
                .map(HeldSeat::body)
                .collect(Collectors.toUnmodifiableSet());
    }
}
