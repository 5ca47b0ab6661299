package org.hito.project.gate;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.Assessments;
import org.hito.project.assessment.GateCriteria;
import org.hito.project.assessment.MandatoryGateCriteria;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Scores a project and checks its mandatory criteria at a gate (the review that ends a stage). A project whose pause
 * has expired is resumed first.
 */
@Component
public class AssessGate {

    private final Projects projects;
    private final ProjectAnswers answers;
    private final ProjectFunding funding;
    private final Decisions decisions;
    private final Assessments assessments;
    private final ResumeProject resumeProject;
    private final AuditLog auditLog;

    AssessGate(
            Projects projects,
            ProjectAnswers answers,
            ProjectFunding funding,
            Decisions decisions,
            Assessments assessments,
            ResumeProject resumeProject,
            AuditLog auditLog) {
        this.projects = projects;
        this.answers = answers;
        this.funding = funding;
        this.decisions = decisions;
        this.assessments = assessments;
        this.resumeProject = resumeProject;
        this.auditLog = auditLog;
    }

    /** Returns whether all mandatory criteria are met. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID id, String processDefinitionId) {
        resumeProject.ifHeld(id);
        Project project = projects.get(id);
        Map<String, String> gateAnswers = answers.of(id);
        List<String> unmet = MandatoryGateCriteria.unmet(project, gateAnswers, funding.hasFirmContribution(project));
        Assessment found = project.isSmall()
                ? Assessment.unscored(project.gate(), unmet)
                : GateCriteria.assess(
                        project.gate(),
                        unmet,
                        gateAnswers,
                        decisions.evaluate(
                                processDefinitionId, GateCriteria.DECISION, GateCriteria.inputs(project.gate())));
        Assessments.StoredAssessment storedAssessment = assessments.store(id, found);
        AuditEntry entry = ProjectAuditWriter.of(project, ProjectAuditEvents.GATE_ASSESSED)
                .with("gate", project.gate().name())
                .with("met", found.mandatoryCriteriaMet())
                .with("unmet", found.unmet())
                .with("score", found.score())
                .with("rules", found.rules())
                .with("sha256", storedAssessment.sha256())
                .with("assessedAt", storedAssessment.at().toString());
        auditLog.record(project.isSmall() ? entry : entry.reference(found.source()));
        return found.mandatoryCriteriaMet();
    }
}
