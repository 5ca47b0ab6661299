package org.hito.operation.goal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionsContinued;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and stores the links between records and goals. The caller checks that the user may read the records. */
@Component("goalLinks")
public class GoalLinks {

    /** @param active false once the team has removed the link */
    record GoalLink(UUID id, GoalSubject subject, Goal goal, boolean active) {}

    private final JdbcClient jdbc;
    private final GoalSubjects subjects;
    private final Goals goals;
    private final TeamAccess team;
    private final InitiativeAccess access;
    private final AuditLog auditLog;

    GoalLinks(
            JdbcClient jdbc,
            GoalSubjects subjects,
            Goals goals,
            TeamAccess team,
            InitiativeAccess access,
            AuditLog auditLog) {
        this.jdbc = jdbc;
        this.subjects = subjects;
        this.goals = goals;
        this.team = team;
        this.access = access;
        this.auditLog = auditLog;
    }

    public List<Goal> of(UUID subject) {
        return ofEach(List.of(subject)).getOrDefault(subject, List.of());
    }

    /** The goals of each record that has any, including retired goals. */
    public Map<UUID, List<Goal>> ofEach(Collection<UUID> records) {
        Map<UUID, List<Goal>> found = new HashMap<>();
        jdbc.sql("SELECT l.subject, g.* FROM operation_goal_link l JOIN operation_goal g ON g.id = l.goal"
                        + " WHERE l.active AND l.subject = ANY (?)" + Goals.ORDER)
                .param(records.toArray(UUID[]::new))
                .query(row -> {
                    found.computeIfAbsent(row.getObject("subject", UUID.class), id -> new ArrayList<>())
                            .add(Goals.ROW.mapRow(row, 0));
                });
        return found;
    }

    /** The open initiatives that the user sees and that have a link to the goal. */
    public PageOf<UUID> initiatives(Goal goal, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        List<UUID> ids = access.bind(jdbc.sql("""
                        SELECT DISTINCT l.initiative FROM operation_goal_link l JOIN initiative_view i ON i.id = l.initiative
                        WHERE l.goal = :goal AND l.active AND l.initiative > :after AND i.status <> 'CLOSED' AND %s
                        ORDER BY 1 LIMIT :rows
                        """.formatted(InitiativeAccess.SEEN)))
                .param("goal", goal.id())
                .param("after", cursor == null ? new UUID(0, 0) : cursor.id(0))
                .param("rows", limit + 1)
                .query(UUID.class)
                .list();
        return PageOf.cut(ids, limit, Cursor::of);
    }

    /** Whether the page of a record offers {@link LinkGoals}. */
    public boolean mayLink(UUID subject) {
        return !goals.all().isEmpty() && permission(subjects.load(subject)).isGranted();
    }

    Permission permission(GoalSubject subject) {
        return team.permission(subject.initiative())
                .unless(!subject.counts(), () -> StateConflict.harmless("problem.goal-subject-ended"));
    }

    /** Adds or removes a link, and writes its audit entry. */
    void save(GoalSubject subject, Goal goal, boolean active) {
        UUID id = jdbc.sql("""
                        INSERT INTO operation_goal_link (id, initiative, goal, subject, active) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (subject, goal) DO UPDATE SET active = excluded.active RETURNING id
                        """)
                .params(UUID.randomUUID(), subject.initiative(), goal.id(), subject.id(), active)
                .query(UUID.class)
                .single();
        String event = active ? OperationAuditEvents.GOAL_LINKED : OperationAuditEvents.GOAL_UNLINKED;
        auditLog.record(GoalRecords.LINKS.entry(event, new GoalLink(id, subject, goal, active)));
    }

    /** An action inherits the active goals of the one that it continues. */
    @EventListener
    void inherit(ActionsContinued event) {
        Map<UUID, List<Goal>> earlier = ofEach(event.predecessors().values());
        event.predecessors()
                .forEach((action, predecessor) -> earlier.getOrDefault(predecessor, List.of()).stream()
                        .filter(goal -> !goal.retired())
                        .forEach(goal -> save(subjects.load(action), goal, true)));
    }
}
