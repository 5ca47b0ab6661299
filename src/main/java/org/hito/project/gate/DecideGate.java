package org.hito.project.gate;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.council.condition.DropObsoleteConditions;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.document.PromisedBaselines;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.Gate;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateResult;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.project.register.ReleaseCondition;
import org.hito.workflow.task.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records and applies the decision of a person or council at a project's current gate (the review that ends a stage):
 * continue, pause, send back or cancel.
 */
@Component
public class DecideGate {

    private final Projects projects;
    private final ProjectSheets sheets;
    private final Assessments assessments;
    private final ProjectFunding funding;
    private final PromisedBaselines results;
    private final GateDecisions decisions;
    private final GateDeciders deciders;
    private final DropObsoleteConditions dropObsoleteConditions;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ObjectProvider<ReleaseCondition> conditions;

    DecideGate(
            Projects projects,
            ProjectSheets sheets,
            Assessments assessments,
            ProjectFunding funding,
            PromisedBaselines results,
            GateDecisions decisions,
            GateDeciders deciders,
            DropObsoleteConditions dropObsoleteConditions,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            Clock clock,
            ObjectProvider<ReleaseCondition> conditions) {
        this.projects = projects;
        this.sheets = sheets;
        this.assessments = assessments;
        this.funding = funding;
        this.results = results;
        this.decisions = decisions;
        this.deciders = deciders;
        this.dropObsoleteConditions = dropObsoleteConditions;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.clock = clock;
        this.conditions = conditions;
    }

    /** The outcome, the decider and the reason. */
    public record Verdict(
            GateOutcome outcome,
            @Nullable LocalDate until,
            String grounds,
            @Nullable UUID person,
            @Nullable UUID item) {}

    @Transactional(propagation = Propagation.MANDATORY)
    public GateResult execute(UUID id, Verdict verdict) {
        Instant now = clock.instant();
        UUID item = verdict.item();
        boolean approved = item != null && verdict.outcome() == GateOutcome.GO;
        // Lock the conditions before the project, in the same order as when a deadline or a person settles them.
        if (ends(projects.get(id), verdict.outcome())) {
            dropObsoleteConditions.dropAll(sheets.items(id));
        } else if (approved) {
            dropObsoleteConditions.dropLapsed(sheets.items(id));
        }
        return projects.change(id, project -> {
            Gate gate = project.gate();
            GateRule rule = rule(project, verdict.person());
            boolean freed = approved && project.liftAllStops();
            // Checked only for a person's decision: a council approves by voting, and a ballot must not fail.
            if (verdict.person() != null && verdict.outcome() == GateOutcome.GO) {
                toRelease(project).require();
            }
            GateResult gateResult =
                    project.decide(verdict.outcome(), verdict.until(), mandatoryCriteriaMet(project), now);
            if (gate == Gate.G2 && verdict.outcome() == GateOutcome.GO) {
                results.freeze(project);
            }
            if (freed) {
                auditLog.record(
                        ProjectAuditWriter.of(project, "project.money-freed").with("item", String.valueOf(item)));
            }
            decisions.store(
                    id,
                    new GateDecision(
                            0,
                            gate,
                            verdict.outcome(),
                            verdict.grounds(),
                            verdict.until(),
                            verdict.person(),
                            rule,
                            item,
                            gateResult.released(),
                            now));
            auditLog.record(ProjectAuditWriter.moved(project, "project.gate-decided")
                    .with("gate", gate.name())
                    .with("decision", verdict.outcome().name())
                    .with("grounds", verdict.grounds())
                    .with("gateRule", rule == null ? null : rule.name())
                    .with(
                            "until",
                            verdict.until() == null ? null : verdict.until().toString())
                    .with("released", gateResult.released())
                    .with("parts", ProjectAuditWriter.parts(project.budget()))
                    .with(ProjectAuditWriter.RELEASED_AT, ProjectAuditWriter.releases(project.budget()))
                    .with("decidedAt", now.toString())
                    .with(
                            "decidedBy",
                            verdict.person() == null ? null : verdict.person().toString())
                    .with("item", item == null ? null : item.toString()));
            notifyDirector(project, gate, verdict, rule);
            return gateResult;
        });
    }

    /** Whether the money that passing the gate would release may be released now. */
    public Permission toRelease(Project project) {
        return project.nextRelease().signum() == 0
                ? Permission.granted()
                : conditions.stream()
                        .map(it -> it.toRelease(project.initiative()))
                        .reduce(Permission.granted(), Permission::and);
    }

    /**
     * Notifies the director if another person decided under separation of duties. Council decisions appear on the start page
     * instead.
     */
    private void notifyDirector(Project project, Gate gate, Verdict verdict, @Nullable GateRule rule) {
        if (rule == null || rule == GateRule.DIRECTOR || rule == GateRule.NOBODY_ELSE) {
            return;
        }
        inAppNotifications.put(
                List.of(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), project.initiative())),
                "project.gate-decided",
                Map.of(
                        "name",
                        project.name(),
                        "gate",
                        gate.name(),
                        "gateOutcome",
                        verdict.outcome().name(),
                        "grounds",
                        verdict.grounds(),
                        "path",
                        "/projects/" + project.id()),
                project.initiative());
    }

    /** Returns the rule that lets this person decide, and throws if the person may not. Returns null if a council decided. */
    private @Nullable GateRule rule(Project project, @Nullable UUID person) {
        if (person == null) {
            return null;
        }
        GateDeciders.Decider decider = deciders.of(project);
        decider.permission(person).require();
        return decider.rule();
    }

    private static boolean ends(Project project, GateOutcome outcome) {
        return outcome == GateOutcome.KILL || (outcome == GateOutcome.GO && project.gate() == Gate.G4);
    }

    /** Whether the assessment found all mandatory criteria met and, at G2, a firm still contributes. */
    private boolean mandatoryCriteriaMet(Project project) {
        return passedAssessment(project) && (project.gate() != Gate.G2 || funding.hasFirmContribution(project));
    }

    private boolean passedAssessment(Project project) {
        return assessments
                .last(project.id())
                .filter(it -> it.gate() == project.gate())
                .map(Assessment::mandatoryCriteriaMet)
                .orElse(false);
    }
}
