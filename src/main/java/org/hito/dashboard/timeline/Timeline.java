package org.hito.dashboard.timeline;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.agenda.NextSessions;
import org.hito.council.agenda.NextSessions.Next;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundList.Open;
import org.hito.dashboard.DelayCalculator;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.list.InitiativeList.Row;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Loads the timeline: the current user's initiatives with their progress, limited to what the user may see of each. */
@Component
public class Timeline {

    /**
     * One initiative on the timeline.
     *
     * @param lateBy working days since the planned end of the current phase; 0 if it is not late or is on hold
     * @param waiting the pending work, oldest first
     * @param council the deciding council; null if the initiative is closed or has none
     */
    public record Line(
            Row initiative,
            int lateBy,
            Outlook outlook,
            List<PendingWorkItem> waiting,
            Health health,
            @Nullable Council council) {

        public List<Health.Money> money() {
            return health.money();
        }

        public Line with(Health other) {
            return new Line(initiative, lateBy, outlook, waiting, other, council);
        }
    }

    /** @param next the next convened session, or null */
    public record Council(UUID id, String name, @Nullable Next next) {}

    /** Which pending items are listed for each initiative. */
    public enum Pending {
        NONE(0),
        /** The one that holds up the phase most. */
        BLOCKING(1),
        /** Oldest first. */
        ALL(Integer.MAX_VALUE);

        final int limit;

        Pending(int limit) {
            this.limit = limit;
        }
    }

    private final InitiativeList initiatives;
    private final Outlooks outlooks;
    private final PendingWorkFinder pendingWorkFinder;
    private final InitiativeHealth health;
    private final TaskOperations tasks;
    private final RoundList rounds;
    private final Initiatives initiativeRegister;
    private final Bodies bodies;
    private final NextSessions sessions;
    private final Team team;
    private final People people;
    private final DelayCalculator delayCalculator;

    Timeline(
            InitiativeList initiatives,
            Outlooks outlooks,
            PendingWorkFinder pendingWorkFinder,
            InitiativeHealth health,
            TaskOperations tasks,
            RoundList rounds,
            Initiatives initiativeRegister,
            Bodies bodies,
            NextSessions sessions,
            Team team,
            People people,
            DelayCalculator delayCalculator) {
        this.initiatives = initiatives;
        this.outlooks = outlooks;
        this.pendingWorkFinder = pendingWorkFinder;
        this.health = health;
        this.tasks = tasks;
        this.rounds = rounds;
        this.initiativeRegister = initiativeRegister;
        this.bodies = bodies;
        this.sessions = sessions;
        this.team = team;
        this.people = people;
        this.delayCalculator = delayCalculator;
    }

    /** Sorted by name. Omits initiatives of which the user may see only the name. */
    @Transactional(readOnly = true)
    public PageOf<Line> page(InitiativeList.Filter filter, @Nullable String after, int limit, Pending pending) {
        return initiatives
                .page(filter, after, limit)
                .with(found -> lines(found.stream().filter(Row::whole).toList(), pending));
    }

    /** Those of these initiatives that the user may see, without their pending items. */
    @Transactional(readOnly = true)
    public List<Line> of(Collection<UUID> ids) {
        return lines(initiatives.withIds(ids).stream().filter(Row::whole).toList(), Pending.NONE);
    }

    private List<Line> lines(List<Row> rows, Pending pending) {
        Set<UUID> ids = rows.stream().map(Row::id).collect(toSet());
        if (ids.isEmpty()) {
            return List.of();
        }
        Set<UUID> atWork = withVisibleWork(ids);
        List<Open> votes = rounds.openIn(ids);
        Set<String> itemsInVote = votes.stream().map(it -> it.item().toString()).collect(toSet());
        List<TaskRow> open = tasks.openIn(ids);
        Map<UUID, List<PendingWorkItem>> waiting = pendingWorkFinder.of(
                open.stream()
                        .filter(it -> atWork.contains(it.initiative()) || itemsInVote.contains(it.businessKey()))
                        .toList(),
                atWork,
                pending);
        // Read first, so that the health of those in creation finds its outlook in the request cache.
        Map<UUID, Outlook> outlookOf = outlooks.of(initiativeRegister.all(ids));
        Map<UUID, Health> healthOf = health.of(ids);
        Map<UUID, Council> councils = councils(rows);
        return rows.stream()
                .filter(it -> healthOf.containsKey(it.id()))
                .map(it -> new Line(
                        it,
                        delayCalculator.of(it),
                        Objects.requireNonNull(outlookOf.get(it.id())),
                        waiting.getOrDefault(it.id(), List.of()),
                        Objects.requireNonNull(healthOf.get(it.id())),
                        councils.get(it.id())))
                .toList();
    }

    /**
     * Returns the initiatives whose work in progress the user may see. The bulk version of
     * {@link org.hito.initiative.InitiativeAccess#requireWorkAccess}.
     */
    private Set<UUID> withVisibleWork(Set<UUID> ids) {
        PersonView person = people.current();
        return person.has(Role.AUDITOR)
                ? ids
                : team.membershipsOf(person.id(), ids).stream()
                        .map(Team.Member::initiative)
                        .collect(toSet());
    }

    /** Returns the deciding councils by initiative id. */
    private Map<UUID, Council> councils(List<Row> rows) {
        Map<UUID, UUID> deciding = initiativeRegister.bodies(rows.stream()
                .filter(it -> it.status() != InitiativeStatus.CLOSED)
                .map(Row::id)
                .toList());
        Map<UUID, Next> next = sessions.of(Set.copyOf(deciding.values()));
        Map<UUID, Council> councils = bodies.all().stream()
                .collect(toMap(Body::id, it -> new Council(it.id(), it.name(), next.get(it.id()))));
        return deciding.entrySet().stream()
                .collect(toMap(Map.Entry::getKey, it -> Objects.requireNonNull(councils.get(it.getValue()))));
    }
}
