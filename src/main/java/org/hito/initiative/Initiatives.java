package org.hito.initiative;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.ReferenceNumbers;
import org.hito.platform.sql.StoredEnum;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Loads, registers and changes initiatives for the use cases of other modules. {@link InitiativeAccess} decides who may see
 * them.
 */
@Component
public class Initiatives {

    private final InitiativeRepository repository;
    private final InitiativeReader initiativeReader;
    private final Team team;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InitiativeLocks locks;

    Initiatives(
            InitiativeRepository repository,
            InitiativeReader initiativeReader,
            Team team,
            AuditLog auditLog,
            Clock clock,
            InitiativeLocks locks) {
        this.repository = repository;
        this.initiativeReader = initiativeReader;
        this.team = team;
        this.auditLog = auditLog;
        this.clock = clock;
        this.locks = locks;
    }

    public Initiative get(UUID id) {
        return find(id).orElseThrow(() -> new NotFound("problem.initiative-not-found"));
    }

    public Optional<Initiative> find(UUID id) {
        return RequestCache.read(
                new InitiativeOf(id),
                () -> initiativeReader.all(List.of(id)).stream().findFirst());
    }

    private record InitiativeOf(UUID id) {}

    /** The names by id. Unknown ids are omitted. */
    public Map<UUID, String> names(Collection<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : repository.named(ids).stream()
                        .collect(
                                Collectors.toMap(InitiativeRepository.NameRow::id, InitiativeRepository.NameRow::name));
    }

    /** The council that decides on each, by id; those that have none are left out. */
    public Map<UUID, UUID> bodies(Collection<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : repository.bodies(ids).stream()
                        .collect(
                                Collectors.toMap(InitiativeRepository.BodyRow::id, InitiativeRepository.BodyRow::body));
    }

    /** The day for which the milestone of a phase is planned. */
    public LocalDate planned(UUID id, Phase phase) {
        return repository.planned(id, phase).orElseThrow(() -> new NotFound("problem.initiative-not-found"));
    }

    public InitiativeStatus status(UUID id) {
        return RequestCache.read(
                new StatusOf(id),
                () -> parseStatus(
                        id, repository.status(id).orElseThrow(() -> new NotFound("problem.initiative-not-found"))));
    }

    private record StatusOf(UUID id) {}

    /** The statuses by id. Unknown ids are omitted. */
    public Map<UUID, InitiativeStatus> statuses(Collection<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : RequestCache.read(
                        new StatusesOf(Set.copyOf(ids)),
                        () -> repository.statuses(ids).stream()
                                .collect(Collectors.toUnmodifiableMap(
                                        InitiativeRepository.StatusRow::id, it -> parseStatus(it.id(), it.status()))));
    }

    /** Parses the stored status. If it is invalid, returns the closest valid one. */
    private InitiativeStatus parseStatus(UUID id, String status) {
        return StoredEnum.find(InitiativeStatus.class, status)
                .orElseGet(() -> initiativeReader.all(List.of(id)).get(0).status());
    }

    private record StatusesOf(Set<UUID> ids) {}

    /** Those neither on hold nor closed. */
    public List<UUID> activeIds() {
        return repository.activeIds();
    }

    /** The active initiatives with this name, ignoring case, accents and punctuation. */
    public List<Initiative> activeWithName(String name) {
        String plain = NameNormaliser.of(name);
        return plain.isEmpty()
                ? List.of()
                : all(repository.activeNames().stream()
                        .filter(it -> NameNormaliser.of(it.name()).equals(plain))
                        .map(InitiativeRepository.NameRow::id)
                        .toList());
    }

    /** The operating initiatives, including those on hold. */
    public List<UUID> operating() {
        return repository.operating();
    }

    /** The initiatives whose milestone III is approved and that are not closed. */
    public List<UUID> formalised() {
        return repository.formalised();
    }

    /** Throws if the initiative is on hold or closed. */
    public void requireActive(UUID id) {
        status(id).workPermission().require();
    }

    public List<Initiative> all(Collection<UUID> ids) {
        return RequestCache.all(ids, InitiativeOf::new, Initiative::id, initiativeReader::all);
    }

    /** Registers an initiative and its team; the director is the one who registers. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Initiative register(Registration data, UUID director) {
        return begin(data, director, List.of(), null);
    }

    /**
     * Registers an initiative that began before Hito.
     *
     * @param passed when its past milestones were decided, in order; these are also their planned dates
     * @param launched the day of its official launch, or null if it is not launched yet
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Initiative importExisting(
            Registration data, List<Instant> passed, @Nullable LocalDate launched, UUID director) {
        return begin(data, director, passed, launched);
    }

    private Initiative begin(Registration data, UUID director, List<Instant> passed, @Nullable LocalDate launched) {
        Instant now = clock.instant();
        String reference = ReferenceNumbers.next("IC", now, repository::nextReference);
        Initiative initiative = repository.save(
                Initiative.imported(UUID.randomUUID(), reference, data, passed, launched, director, now));
        locks.lock(initiative.id());
        team.add(initiative.id(), director, TeamRole.DIRECTOR, now);
        if (data.professional() != null) {
            team.add(initiative.id(), data.professional(), TeamRole.PROFESSIONAL, now);
        }
        if (data.secretary() != null) {
            team.add(initiative.id(), data.secretary(), TeamRole.SECRETARY, now);
        }
        AuditEntry registered = AuditEntry.of(
                        AuditStream.initiative(initiative.id()), SharedAuditEvents.INITIATIVE_REGISTERED)
                .with("reference", reference)
                .with("name", data.name())
                .with("territory", data.territory())
                .with("economicActivity", data.economicActivity())
                .with("activityName", data.activityName())
                .with("registeredName", data.name())
                .with("directedBy", director.toString())
                .with("registeredAt", now.toString())
                .with(InitiativeBodyRecords.DECIDES, Objects.toString(data.body(), null))
                .with(InitiativeBodyRecords.ADVISES, null)
                .with(
                        "planned",
                        data.planned().stream()
                                // Milestones decided before the import were not planned in Hito.
                                .skip(passed.size())
                                .map(Object::toString)
                                .toList());
        auditLog.record(team.withTeam(registered, initiative.id()));
        return initiative;
    }

    /** Locks the initiative, changes it and stores it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public <T> T change(UUID id, Function<Initiative, T> change) {
        Initiative initiative = locked(id);
        T result = change.apply(initiative);
        repository.save(initiative);
        return result;
    }

    /** Locks the initiative and returns its current state. One with an invalid stored status can be read but not changed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Initiative locked(UUID id) {
        locks.lock(id);
        try {
            return repository.findById(id).orElseThrow(() -> new NotFound("problem.initiative-not-found"));
        } catch (IllegalArgumentException noSuchState) {
            throw new StateConflict("problem.initiative-spoiled");
        }
    }
}
