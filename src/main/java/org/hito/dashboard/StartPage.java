package org.hito.dashboard;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.History;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.session.recordedvote.RecordedVoteNotices;
import org.hito.history.InitiativeHistory;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.hito.project.register.WorkingGroup;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.hito.workflow.tasklist.PendingItem;
import org.hito.workflow.tasklist.PendingWork;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the current user's start page: pending work first, then a section for each of their roles. */
@Component
public class StartPage {

    /** How many initiatives are rated to find those with the worst status. */
    public static final int RATED_INITIATIVES = 20;

    private static final int TASKS = 5;
    private static final Set<String> BALLOTS = Set.of("vote-on-milestone", "choose-among");

    /** Enough that newer notifications do not hide that of a phone vote. */
    private static final int NOTICES_READ = 50;

    private static final int LINES = 8;
    private static final int ENTRIES = 8;
    private static final int DECIDED = 3;

    /** Hito's own limit: more votes than a member has open at a time. */
    private static final int VOTES = 20;

    private static final Duration NEWS = Duration.ofDays(14);

    /** An open round, and whether the user has voted, is recused or has yet to vote. */
    public record Vote(Round round, Standing standing) {}

    public enum Standing {
        AWAITED,
        VOTED,
        RECUSED
    }

    /**
     * A working group of the user.
     *
     * @param projects names of its projects
     */
    public record Group(UUID id, String theme, List<String> projects) {}

    /** What an auditor sees first. */
    public record AuditorSection(List<Round> decisions, List<InitiativeHistory.DescribedEntry> entries) {}

    /** @param trailOpen the application could change the audit log, because both database roles are the same */
    public record AdminSection(boolean trailOpen) {}

    /**
     * The sections of the page; a null section does not apply to the user.
     *
     * @param pending without ballots, which are listed with the votes
     * @param phoneVotes the notifications of phone votes in the user's name, which lead the page
     * @param awaited pending actions that are not tasks
     * @param mine initiatives on whose team the user is
     * @param decided recent council decisions on these initiatives
     * @param initiatives all that the user sees, unless there are {@code moreInitiatives}
     */
    public record Content(
            PersonView person,
            List<PendingItem> pending,
            List<InAppNotifications.InAppNotification> notices,
            List<InAppNotifications.InAppNotification> phoneVotes,
            List<PendingAction> awaited,
            List<InitiativeList.Row> mine,
            List<Round> decided,
            List<InitiativeList.Row> initiatives,
            boolean moreInitiatives,
            @Nullable List<Vote> votes,
            PageOf<Group> groups,
            @Nullable AuditorSection audit,
            @Nullable AdminSection admin) {

        /** Whether only votes or reminders are pending, in which case the empty task list is hidden. */
        public boolean hasOtherWorkOnly() {
            return pending.isEmpty() && (asked() || !awaited.isEmpty());
        }

        /** Whether the user has a vote outstanding, which is shown above everything else. */
        public boolean asked() {
            return votes != null && votes.stream().anyMatch(it -> it.standing() == Standing.AWAITED);
        }
    }

    private final People people;
    private final PendingWork work;
    private final InAppNotifications inAppNotifications;
    private final PendingActionCollector pendingActionCollector;
    private final InitiativeList initiatives;
    private final InitiativeAccess access;
    private final RoundList rounds;
    private final ProjectAccess projectAccess;
    private final Projects projects;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final JdbcClient jdbc;
    private final Clock clock;
    private final Team team;

    StartPage(
            People people,
            PendingWork work,
            InAppNotifications inAppNotifications,
            PendingActionCollector pendingActionCollector,
            InitiativeList initiatives,
            InitiativeAccess access,
            RoundList rounds,
            ProjectAccess projectAccess,
            Projects projects,
            History history,
            InitiativeHistory initiativeHistory,
            JdbcClient jdbc,
            Clock clock,
            Team team) {
        this.people = people;
        this.work = work;
        this.inAppNotifications = inAppNotifications;
        this.pendingActionCollector = pendingActionCollector;
        this.initiatives = initiatives;
        this.access = access;
        this.rounds = rounds;
        this.projectAccess = projectAccess;
        this.projects = projects;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.jdbc = jdbc;
        this.clock = clock;
        this.team = team;
    }

    public Content content() {
        PersonView person = people.current();
        boolean audits = person.has(Role.AUDITOR);
        List<Vote> votes = votes(person);
        List<InitiativeList.Row> seen = initiatives.first(RATED_INITIATIVES + 1);
        boolean more = seen.size() > RATED_INITIATIVES;
        List<InitiativeList.Row> mine = more ? initiatives.mineOverdueFirst(RATED_INITIATIVES) : own(seen, person);
        var notices = inAppNotifications.mine(NOTICES_READ);
        var phoneVotes = notices.stream()
                .filter(it -> it.event().equals(RecordedVoteNotices.PHONE_VOTE))
                .toList();
        return new Content(
                person,
                work.mostUrgent(LINES, task -> votes != null && BALLOTS.contains(task.definition())),
                notices.stream()
                        .filter(it -> !phoneVotes.contains(it))
                        .limit(TASKS)
                        .toList(),
                phoneVotes,
                pendingActionCollector.mine(),
                mine,
                mine.isEmpty()
                        ? List.of()
                        : rounds.decidedInMine(clock.instant().minus(NEWS), DECIDED),
                Stream.concat(mine.stream(), seen.stream())
                        .distinct()
                        .limit(RATED_INITIATIVES)
                        .toList(),
                more,
                votes,
                groups(),
                audits ? audit() : null,
                person.has(Role.ADMINISTRATOR) || audits ? new AdminSection(auditLogWritable()) : null);
    }

    private List<InitiativeList.Row> own(List<InitiativeList.Row> rows, PersonView person) {
        Set<UUID> own = team.initiativesOf(
                person.id(), rows.stream().map(InitiativeList.Row::id).toList());
        return rows.stream().filter(it -> own.contains(it.id())).toList();
    }

    private @Nullable List<Vote> votes(PersonView person) {
        Set<UUID> bodies = access.bodiesOf(person.id());
        if (bodies.isEmpty()) {
            return null;
        }
        return rounds.openTo(person.id(), VOTES).stream()
                .flatMap(round -> round
                        .seatOf(person.id())
                        .map(seat -> new Vote(
                                round,
                                seat.recused() ? Standing.RECUSED : seat.voted() ? Standing.VOTED : Standing.AWAITED))
                        .stream())
                .sorted(java.util.Comparator.comparing(Vote::standing)
                        .thenComparing(it -> it.round().deadline()))
                .toList();
    }

    private PageOf<Group> groups() {
        return projectAccess.myGroups(null, LINES).with(groups -> {
            Map<UUID, List<String>> carried =
                    projects.ofGroups(groups.stream().map(WorkingGroup::id).toList());
            return groups.stream()
                    .map(it -> new Group(it.id(), it.theme(), carried.getOrDefault(it.id(), List.of())))
                    .toList();
        });
    }

    private AuditorSection audit() {
        return new AuditorSection(
                rounds.page(new RoundList.Filter(null, null, RoundStatus.CLOSED), null, TASKS)
                        .items(),
                initiativeHistory.describe(history.newest(ENTRIES)));
    }

    private boolean auditLogWritable() {
        return jdbc.sql("SELECT has_table_privilege('audit_entry', 'UPDATE')")
                .query(Boolean.class)
                .single();
    }
}
