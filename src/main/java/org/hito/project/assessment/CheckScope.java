package org.hito.project.assessment;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Gate;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Checks whether a proposed project is within the remit of the initiative's management, using the answers on its
 * screening form. It stores a warning ({@link ScopeFlag}) for each violated rule, and the director's answers to them.
 */
@Component
public class CheckScope {

    /** The key of the one answer with which a small project's proposal explains all its flags. */
    public static final String EXPLANATION = "scopeExplanation";

    private final Projects projects;
    private final ProjectAnswers answers;
    private final Decisions decisions;
    private final ScopeFlags flags;
    private final AuditLog auditLog;

    CheckScope(Projects projects, ProjectAnswers answers, Decisions decisions, ScopeFlags flags, AuditLog auditLog) {
        this.projects = projects;
        this.answers = answers;
        this.decisions = decisions;
        this.flags = flags;
        this.auditLog = auditLog;
    }

    /** Returns whether any flag was raised. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID id, String processDefinitionId) {
        Project project = projects.get(id);
        Map<String, String> given = answers.of(id);
        var evaluation = decisions.evaluate(processDefinitionId, ScopeRules.DECISION, ScopeRules.inputs(given));
        List<ScopeFlag> found = ScopeRules.flags(evaluation);
        flags.replace(id, found);
        auditLog.record(ProjectAuditWriter.of(
                        project, found.isEmpty() ? ProjectAuditEvents.SCOPE_CLEAR : ProjectAuditEvents.SCOPE_FLAGGED)
                .with("flags", found.stream().map(ScopeFlag::rule).toList())
                .with("flagReasons", found.stream().map(ScopeFlag::reason).toList())
                .with("inputs", evaluation.inputs())
                .with("rules", evaluation.rules())
                .reference(evaluation.reference()));
        String explanation = given.getOrDefault(EXPLANATION, "");
        if (!found.isEmpty() && !explanation.isEmpty() && project.gate() == Gate.G2) {
            answer(id, Collections.nCopies(found.size(), explanation));
        }
        return !found.isEmpty();
    }

    /** Stores the director's answers, one for each flag in order. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void answer(UUID id, List<String> givenAnswers) {
        for (int position = 0; position < givenAnswers.size(); position++) {
            flags.answer(id, position, givenAnswers.get(position));
        }
        auditLog.record(ProjectAuditWriter.of(projects.get(id), ProjectAuditEvents.FLAGS_ANSWERED)
                .with("answers", givenAnswers));
    }
}
