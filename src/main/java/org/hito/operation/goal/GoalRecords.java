package org.hito.operation.goal;

import java.util.List;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.goal.GoalLinks.GoalLink;
import org.hito.operation.year.lifecycle.YearRecords;
import org.hito.project.register.ProjectAccess;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record types of regional goals and of the links to them. */
@Component
class GoalRecords implements RecordDeclaration {

    static final RecordType<Goal> GOALS = RecordType.<Goal>communityWide("goal", "operation_goal")
            .readableBy(ReadRule.READERS)
            .page("/goals/{id}")
            .page("/goals")
            .shownOn(PageContent.list("/goals", "goal", "goal-link"))
            .titledBy("title")
            .searchable(Searchable.of("goal", "operation_goal it", "it.title", "/goals/{it.id}")
                    .matching("it.code || ' ' || it.title || ' ' || it.reference")
                    .noting("it.code")
                    .withoutInitiative()
                    .visibleIf(scope -> "true"))
            .liveTable("goals")
            .events(
                    OperationAuditEvents.GOAL_ADDED,
                    OperationAuditEvents.GOAL_EDITED,
                    OperationAuditEvents.GOAL_RETIRED,
                    OperationAuditEvents.GOAL_RESTORED)
            .amendable("goal", OperationAuditEvents.GOAL_CORRECTED, OperationAuditEvents.GOAL_ANNULLED)
            .audited(Goal.class);

    static final RecordType<GoalLink> LINKS = RecordType.<GoalLink>simple(
                    "goal-link", "operation_goal_link", it -> it.subject().initiative())
            .readableBy(ReadRule.READERS)
            .listedOn("/initiatives/{id}/goals")
            // This path has the id of the subject. Projects and indicators declare their own titles.
            .address("/goal-links/{id}")
            .with(new Aspect.Title("SELECT id, name FROM operation_action WHERE id = ANY (:ids)"))
            .notSearchable("A link has no text; its goal and its subject are searchable")
            .events(OperationAuditEvents.GOAL_LINKED, OperationAuditEvents.GOAL_UNLINKED)
            .refersTo("subject", "it.active")
            .identifiedBy("goalLink", GoalLink::id)
            .audited("regionalGoal", "goal", it -> it.goal().id())
            .audited("goalSubject", "subject", it -> it.subject().id())
            .audited("goalLinked", "active", GoalLink::active)
            .logged("goalCode", it -> it.goal().code())
            .logged("goalSubjectTitle", it -> it.subject().title())
            // The history applies a project's read rule to entries with this field.
            .logged(
                    "project",
                    it -> it.subject().kind() == WorkKind.PROJECT ? it.subject().id() : null);

    private final Goals goals;
    private final ProjectAccess projects;

    GoalRecords(Goals goals, ProjectAccess projects) {
        this.goals = goals;
        this.projects = projects;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                GOALS.linkedBy("regionalGoal", 100, id -> goals.get(id.toString())), LINKS.liveTable(linkTable()));
    }

    @Bean
    static Register<Goal> goalRegister(Registers registers, Goals goals) {
        return registers
                .of(GOALS, Goal.class)
                .writableBy(row -> goals.permission())
                .form("define-goal", OperationAuditEvents.GOAL_ADDED)
                .checkedBy((row, answers) -> goals.codeInUse(row.id(), answers))
                .listedOn("/goals")
                .with(it -> it.titledBy("it.code || ' · ' || it.title")
                        .lockedBy(row -> goals.lockList())
                        .keptBy(row -> goals.requireNeverLinked(row.id())));
    }

    private LiveTable linkTable() {
        return LiveTable.of(
                        "goal-links",
                        "operation_goal_link it JOIN operation_goal g ON g.id = it.goal JOIN %s y ON y.id = it.subject"
                                .formatted(GoalSubjects.ALL),
                        "/goals/{it.goal}")
                .where("it.active")
                .visibleIf(scope -> "CASE y.kind WHEN 'ACTION' THEN %s WHEN 'PROJECT' THEN %s ELSE %s END"
                        .formatted(
                                YearRecords.seesYear(scope),
                                projects.searchCondition(scope, "y.id"),
                                scope.sees("y.initiative")))
                .initiative("it.initiative")
                .reference("goal", "it.goal", "g.title")
                .text("goalCode", "g.code")
                .code("kind", "y.kind", "WorkKind")
                .reference("subject", "it.subject", "y.title");
    }
}
