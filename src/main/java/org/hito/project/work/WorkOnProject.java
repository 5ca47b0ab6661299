package org.hito.project.work;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.assessment.MandatoryGateCriteria;
import org.hito.project.document.ProjectTexts;
import org.hito.project.money.ProjectFunding;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Deliverable.Progress;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.ExpectedResult.Measured;
import org.hito.project.register.Formulation;
import org.hito.project.register.Gate;
import org.hito.project.register.Idea;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Updates a project with the work submitted in each stage: the revised idea, screening, detailed plan, progress and
 * results. The task itself stores the form data.
 */
@Component
public class WorkOnProject {

    private final Projects projects;
    private final ProjectAnswers answers;
    private final ProjectFunding funding;
    private final AuditLog auditLog;
    private final ProjectTexts texts;
    private final PlausibilityWarnings warnings;

    WorkOnProject(
            Projects projects,
            ProjectAnswers answers,
            ProjectFunding funding,
            AuditLog auditLog,
            ProjectTexts texts,
            PlausibilityWarnings warnings) {
        this.projects = projects;
        this.answers = answers;
        this.funding = funding;
        this.auditLog = auditLog;
        this.texts = texts;
        this.warnings = warnings;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void revise(UUID id, Function<Idea, Idea> revised, List<ExpectedResult> results, List<BudgetPart> parts) {
        AuditEntry entry =
                changed(id, ProjectAuditEvents.IDEA_REVISED, it -> it.revise(revised.apply(it.idea()), results, parts));
        auditLog.record(ProjectAuditWriter.idea(projects.get(id), entry));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void screened(UUID id) {
        done(id, ProjectAuditEvents.SCREENED, it -> {});
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void formulate(UUID id, Formulation settled, Map<String, String> formerNames) {
        auditLog.record(changed(id, ProjectAuditEvents.FORMULATED, it -> it.formulate(settled, formerNames))
                .with("promised", ProjectAuditWriter.promises(settled.contributions())));
        funding.register(projects.get(id), settled.applications());
        warnOfUnmet(id);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void progress(UUID id, List<Progress> reported) {
        done(id, ProjectAuditEvents.PROGRESS_REPORTED, it -> it.progress(reported));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void measure(UUID id, List<Measured> reported) {
        done(id, ProjectAuditEvents.RESULTS_REPORTED, it -> it.measure(reported));
    }

    /** Stores the answers about criteria and scope, by form field key. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void storeAnswers(UUID id, Map<String, String> reported) {
        answers.put(id, reported);
    }

    private void done(UUID id, String event, Consumer<Project> change) {
        auditLog.record(changed(id, event, change));
        warnOfUnmet(id);
    }

    /** The page asks before it sends work that its gate will refuse. */
    private void warnOfUnmet(UUID id) {
        Project project = projects.get(id);
        texts.unmet(MandatoryGateCriteria.unmet(
                        project, answers.of(id), project.gate() != Gate.G2 || funding.hasFirmContribution(project)))
                .forEach(it -> warnings.raise("GATE_REQUIREMENT_UNMET", it));
    }

    private AuditEntry changed(UUID id, String event, Consumer<Project> change) {
        Project project = projects.change(id, it -> {
            change.accept(it);
            return it;
        });
        return ProjectAuditWriter.budgeted(project, event)
                .with("answers", answers.of(id))
                .with(
                        "open",
                        project.deliverables().stream()
                                .filter(Deliverable::open)
                                .count());
    }
}
