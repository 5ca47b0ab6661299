package org.hito.operation.goal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.session.SessionAccess;
import org.hito.form.FieldError;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.RequestCache;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.hito.register.RecordStore;
import org.hito.register.Registers;
import org.hito.workflow.task.form.Answers;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads the regional goals, and enforces the rules of their list: who maintains it, unique codes and a maximum of
 * active goals. Every user may read them.
 */
@Component
public class Goals implements SubjectLoader<Goal> {

    static final int MAX_ACTIVE = 50;

    /** Sorts by code, with numbers in numerical order: 2 comes before 10. */
    static final String ORDER =
            " ORDER BY retired, regexp_replace(regexp_replace(lower(code), '(\\d+)', '00000\\1', 'g'), '0*(\\d{6})', '\\1', 'g') COLLATE \"C\"";

    static final Rows<Goal> ROW = Rows.of(Goal.class);

    private static final String NOT_FOUND = "problem.goal-not-found";

    private record All() {}

    private final JdbcClient jdbc;
    private final Bodies bodies;
    private final SessionAccess sessions;
    private final RecordStore<Goal> store;
    private final AsOfReader asOfReader;

    Goals(JdbcClient jdbc, Bodies bodies, SessionAccess sessions, Registers registers, AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.bodies = bodies;
        this.sessions = sessions;
        this.store = registers.store(GoalRecords.GOALS, Goal.class);
        this.asOfReader = asOfReader;
    }

    /** By code, with retired goals last. */
    public List<Goal> all() {
        return RequestCache.read(new All(), () -> store.where("true" + ORDER));
    }

    public List<Goal> active() {
        return all().stream().filter(it -> !it.retired()).toList();
    }

    public Goal get(String id) {
        UUID key = Ids.of(id, NOT_FOUND);
        return asOfReader.readExisting(
                "operation_goal",
                "id",
                key,
                () -> all().stream()
                        .filter(it -> it.id().equals(key))
                        .findFirst()
                        .orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    /** The chair and the secretaries of the community's promoter council maintain the list. */
    Permission permission() {
        boolean officer = bodies.all().stream()
                .filter(it -> it.kind() == BodyKind.PROMOTER_COUNCIL && it.initiative() == null)
                .anyMatch(sessions::convenes);
        return Permission.granted().unless(!officer, () -> new NotAllowed("problem.goals-only-council"));
    }

    Permission belowLimit() {
        return Permission.granted()
                .unless(active().size() >= MAX_ACTIVE, () -> StateConflict.harmless("problem.goals-limit", MAX_ACTIVE));
    }

    /** Rejects the code of any goal other than this one. */
    List<FieldError> codeInUse(UUID goal, Answers answers) {
        String code = answers.text("code").orElse("").strip();
        return all().stream()
                .filter(it -> it.code().equalsIgnoreCase(code) && !it.id().equals(goal))
                .map(it -> new FieldError("code", "option", Map.of("kind", "goalCode")))
                .toList();
    }

    Goal setRetired(Goal goal, boolean retired) {
        return store.change(
                goal,
                retired ? OperationAuditEvents.GOAL_RETIRED : OperationAuditEvents.GOAL_RESTORED,
                "retired",
                retired);
    }

    /** A link that was removed stays in the history of its initiative, and so does its goal. */
    void requireNeverLinked(UUID goal) {
        if (jdbc.sql("SELECT EXISTS (SELECT 1 FROM operation_goal_link WHERE goal = ?)")
                .param(goal)
                .query(Boolean.class)
                .single()) {
            throw StateConflict.harmless("problem.goal-linked");
        }
    }

    /** Changes run one at a time, because the codes and the limit concern the whole list. */
    void lockList() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('operation.goals'))")
                .query()
                .singleRow();
    }

    @Override
    public Goal find(Target target) {
        return get(target.text("id"));
    }

    @Override
    public Goal lock(Target target) {
        lockList();
        return find(target);
    }

    @Override
    public String page(Goal goal) {
        return goal.path();
    }

    @Override
    public String title(Goal goal) {
        return goal.label();
    }
}
