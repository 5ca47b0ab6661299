package org.hito.council.advisory;

import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.round.RoundAccess;
import org.hito.identity.SeatsOfPerson;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads consultations (questions put to an advisory council), limited to what the current user may see. The
 * initiative's team and auditors always see them. The council that decides sees them once they are closed, except for
 * members with a conflict of interest. An adviser sees the question at once, and the other opinions after closing. For
 * all other users they do not exist.
 */
@Component
public class Consultations {

    private final OpinionTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final Bodies bodies;
    private final Team team;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final AsOfReader asOfReader;

    Consultations(
            OpinionTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            RoundAccess rounds,
            Bodies bodies,
            Team team,
            CurrentUser currentUser,
            Clock clock,
            AsOfReader asOfReader) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.rounds = rounds;
        this.bodies = bodies;
        this.team = team;
        this.currentUser = currentUser;
        this.clock = clock;
        this.asOfReader = asOfReader;
    }

    /** The current user's relation to these consultations. */
    public ConsultationViewer viewer(Collection<OpinionRequest> requests) {
        UUID person = currentUser.person();
        Set<UUID> about = requests.stream().map(OpinionRequest::initiative).collect(Collectors.toSet());
        return new ConsultationViewer(
                person,
                clock.instant(),
                bodies.seatsOf(person).stream()
                        .filter(it -> !it.position().equals("SUBSTITUTE"))
                        .map(SeatsOfPerson.HeldSeat::seat)
                        .collect(Collectors.toSet()),
                team.membershipsOf(person, about).stream()
                        .filter(it -> it.role() == TeamRole.DIRECTOR)
                        .map(Team.Member::initiative)
                        .collect(Collectors.toSet()),
                initiatives.statuses(about));
    }

    public OpinionRequest visible(UUID id) {
        return asOfReader.readExisting("council_opinion_request", id, () -> known(id));
    }

    private OpinionRequest known(UUID id) {
        OpinionRequest request = table.get(id);
        return visiblePart(request, sight(request)).orElseThrow(() -> new NotFound("problem.opinion-not-found"));
    }

    /** The initiative's consultations that the current user can see, newest first. */
    public List<OpinionRequest> in(UUID initiative) {
        return initiatives.find(initiative).map(this::in).orElse(List.of());
    }

    private List<OpinionRequest> in(Initiative initiative) {
        Sight sight = access.sight(initiative);
        return table.ofInitiative(initiative.id()).stream()
                .flatMap(it -> visiblePart(it, sight).stream())
                .toList();
    }

    /** The body's consultations that the current user can see, newest first. A page may have fewer items than the limit. */
    public PageOf<OpinionRequest> ofBody(UUID body, @Nullable String after, int limit) {
        return PageOf.cut(
                        table.ofBody(body, Cursor.parse(after, 2), limit + 1),
                        limit,
                        it -> Cursor.of(it.askedAt(), it.id()))
                .with(this::visiblePart);
    }

    private List<OpinionRequest> visiblePart(List<OpinionRequest> requests) {
        Map<UUID, Initiative> about =
                initiatives
                        .all(requests.stream().map(OpinionRequest::initiative).collect(Collectors.toSet()))
                        .stream()
                        .collect(Collectors.toMap(Initiative::id, Function.identity()));
        return requests.stream()
                .flatMap(it ->
                        visiblePart(it, access.sight(Objects.requireNonNull(about.get(it.initiative())))).stream())
                .toList();
    }

    /** The consultations of a phase, oldest first, for its dossier. */
    public List<OpinionRequest> of(UUID initiative, Phase phase) {
        return table.ofInitiative(initiative).stream()
                .filter(it -> it.phase() == phase)
                .sorted(Comparator.comparing(OpinionRequest::askedAt))
                .toList();
    }

    /** The consultations about a project, newest first, for those who decide on it. */
    public List<OpinionRequest> ofProject(UUID project) {
        return table.ofProject(project);
    }

    /** The number of advisers in each consultation, regardless of how many the user can see. */
    public Map<UUID, Integer> adviserCounts(Collection<OpinionRequest> requests) {
        return table.adviserCounts(requests.stream().map(OpinionRequest::id).toList());
    }

    /** Loads a consultation for its process, without a permission check. */
    public OpinionRequest get(UUID id) {
        return table.get(id);
    }

    /** The titles of consultations, for users who have their tasks. */
    public Map<UUID, String> titles(Collection<UUID> ids) {
        return table.titles(ids);
    }

    private Sight sight(OpinionRequest request) {
        return access.sight(initiatives.get(request.initiative()));
    }

    /** While a consultation is open, advisers see only their own opinion, so that each is independent. */
    private Optional<OpinionRequest> visiblePart(OpinionRequest request, Sight sight) {
        if (sight != Sight.AUDIT && sight != Sight.TEAM && !request.open() && isRecusedFrom(request)) {
            return Optional.empty();
        }
        List<Adviser> own = own(request);
        return switch (sight) {
            case AUDIT, TEAM -> Optional.of(request);
            case ADVISER -> Optional.of(request.open() ? request.with(own) : request);
            case BODY, NAME, NONE ->
                request.open()
                        ? Optional.of(own).filter(it -> !it.isEmpty()).map(request::with)
                        : Optional.of(request)
                                .filter(it -> sight == Sight.BODY && decidesOn(it) && !closedTo(it) || !own.isEmpty());
        };
    }

    /** A body can read the opinions on a project only after that project has been submitted to it. */
    private boolean decidesOn(OpinionRequest request) {
        return request.project() == null || rounds.wasAskedAbout(request.project());
    }

    private boolean isRecusedFrom(OpinionRequest request) {
        return rounds.restrictedDocuments(request.initiative())
                .coverConsultation(request.phase(), request.project(), request.askedAt());
    }

    private boolean closedTo(OpinionRequest request) {
        return rounds.restrictedDocuments(request.initiative()).cover(request.askedAt());
    }

    private List<Adviser> own(OpinionRequest request) {
        return request.adviser(currentUser.person()).stream().toList();
    }
}
