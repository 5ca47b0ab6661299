package org.hito.project.gate;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.council.condition.DropObsoleteConditions;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateBasis;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.decision.CouncilGateRule;
import org.hito.project.document.ProjectSheetContent;
import org.hito.project.document.PromisedBaselines;
import org.hito.project.money.LeftoverCash;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.Gate;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.GateResult;
import org.hito.project.register.GateRule;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.project.register.ReleaseCondition;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records and applies the decision of a person or council at a project's current gate (the review that ends a stage):
 * continue, pause, send back or cancel.
 */
@Component
public class DecideGate {

    public static final String OWED_TO_COUNCIL = "problem.gate-owed-to-council";

    private final Projects projects;
    private final ProjectSheets sheets;
    private final ProjectSheetContent sheetContent;
    private final GateBasisReader bases;
    private final ProjectFunding funding;
    private final PromisedBaselines promisedBaselines;
    private final GateDecisions decisions;
    private final GateDeciders deciders;
    private final CouncilGateRule councilRule;
    private final DropObsoleteConditions dropObsoleteConditions;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ObjectProvider<ReleaseCondition> conditions;
    private final GateNotifications notifications;
    private final CurrentUser currentUser;
    private final LeftoverCash leftoverCash;
    private final JsonMapper json;

    DecideGate(
            Projects projects,
            ProjectSheets sheets,
            ProjectSheetContent sheetContent,
            GateBasisReader bases,
            ProjectFunding funding,
            PromisedBaselines promisedBaselines,
            GateDecisions decisions,
            GateDeciders deciders,
            CouncilGateRule councilRule,
            DropObsoleteConditions dropObsoleteConditions,
            AuditLog auditLog,
            Clock clock,
            ObjectProvider<ReleaseCondition> conditions,
            GateNotifications notifications,
            CurrentUser currentUser,
            LeftoverCash leftoverCash,
            JsonMapper json) {
        this.projects = projects;
        this.sheets = sheets;
        this.sheetContent = sheetContent;
        this.bases = bases;
        this.funding = funding;
        this.promisedBaselines = promisedBaselines;
        this.decisions = decisions;
        this.deciders = deciders;
        this.councilRule = councilRule;
        this.dropObsoleteConditions = dropObsoleteConditions;
        this.auditLog = auditLog;
        this.clock = clock;
        this.conditions = conditions;
        this.notifications = notifications;
        this.currentUser = currentUser;
        this.leftoverCash = leftoverCash;
        this.json = json;
    }

    /**
     * The outcome, the decider and the reason.
     *
     * @param rework whether a return only asks to correct the stage that has just ended
     */
    public record Verdict(
            GateOutcome outcome,
            boolean rework,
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
            GateBasis basis = item == null
                    ? bases.of(project)
                    : bases.of(project)
                            .limitedTo(sheetContent.warnings(
                                    sheets.ofItem(item).orElseThrow().content()));
            boolean freed = approved && project.liftAllStops();
            // Checked only for a person's decision: a council approves by voting, and a ballot must not fail.
            if (verdict.person() != null && verdict.outcome() == GateOutcome.GO) {
                toRelease(project).require();
            }
            GateResult gateResult =
                    project.decide(verdict.outcome(), verdict.until(), mandatoryCriteriaMet(project, basis), now);
            if (gate == Gate.G2 && verdict.outcome() == GateOutcome.GO) {
                promisedBaselines.freeze(project);
            }
            if (freed) {
                auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.MONEY_FREED)
                        .with("item", String.valueOf(item)));
            }
            record(
                    project,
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
                            now,
                            false,
                            verdict.rework()),
                    basis);
            return verdict.rework() && project.path().hasStageBefore(gate) ? GateResult.CORRECTION : gateResult;
        });
    }

    /** Cancels a running project for the current user, also while it or its initiative is on hold. The caller checks the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    void cancel(UUID id, String grounds, GateRule rule, boolean beforeGate) {
        Instant now = clock.instant();
        dropObsoleteConditions.dropAll(sheets.items(id));
        projects.changeEvenIfInactive(id, project -> {
            project.mustBeRunning().require();
            GateBasis basis = bases.of(project);
            project.kill(now);
            record(
                    project,
                    new GateDecision(
                            0,
                            project.gate(),
                            GateOutcome.KILL,
                            grounds,
                            null,
                            currentUser.person(),
                            rule,
                            null,
                            BigDecimal.ZERO,
                            now,
                            beforeGate,
                            false),
                    beforeGate ? basis.withoutAssessment() : basis);
            return project;
        });
    }

    private void record(Project project, GateDecision decision, GateBasis basis) {
        decisions.store(project.id(), decision, basis);
        leftoverCash.review(project);
        auditLog.record(ProjectAuditWriter.moved(project, ProjectAuditEvents.GATE_DECIDED)
                .with("gate", decision.gate().name())
                .with("decision", decision.outcome().name())
                .with("grounds", decision.grounds())
                .with("gateRule", Objects.toString(decision.rule(), null))
                .with("until", Objects.toString(decision.heldUntil(), null))
                .with("released", decision.released())
                .with("parts", ProjectAuditWriter.parts(project.budget()))
                .with(ProjectAuditWriter.RELEASED_AT, ProjectAuditWriter.releases(project.budget()))
                .with("decidedAt", decision.at().toString())
                .with("decidedBy", Objects.toString(decision.decidedBy(), null))
                .with("item", Objects.toString(decision.item(), null))
                .with("beforeGate", decision.beforeGate())
                .with("rework", decision.rework() ? true : null)
                .with(ProjectPath.VARIABLE, project.isSmall() ? project.path().name() : null)
                .with("gateFacts", json.convertValue(basis.facts(), Map.class))
                .with("warnings", basis.storedWarnings())
                .with("assessmentNumber", basis.assessmentNumber()));
        notifications.send(project, decision);
    }

    /** Whether a person may pass the gate now, and so release its money. */
    public Permission toRelease(Project project) {
        Permission byPerson = Permission.granted()
                .unless(councilRule.isOwedToCouncil(project), () -> new NotAllowed(OWED_TO_COUNCIL));
        return project.nextRelease().signum() == 0
                ? byPerson
                : conditions.stream()
                        .map(it -> it.toRelease(project.initiative()))
                        .reduce(byPerson, Permission::and);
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

    /** Whether the assessment found all mandatory criteria met and, at the full path's G2, a firm still contributes. */
    private boolean mandatoryCriteriaMet(Project project, GateBasis basis) {
        Assessments.Numbered assessment = basis.assessment();
        return assessment != null
                && assessment.content().mandatoryCriteriaMet()
                && (project.gate() != Gate.G2 || project.isSmall() || funding.hasFirmContribution(project));
    }
}
