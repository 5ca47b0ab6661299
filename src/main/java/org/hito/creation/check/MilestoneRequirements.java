package org.hito.creation.check;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.advisory.Consultations;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.Requirement.State;
import org.hito.initiative.Initiative;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.migration.StepWaivers;
import org.hito.workflow.task.TaskRow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Lists what a milestone needs, as its checks would find it now. It stores nothing, and the caller checks who may read it. */
@Component
public class MilestoneRequirements {

    private static final Logger LOG = LoggerFactory.getLogger(MilestoneRequirements.class);

    private final CheckPhase checkPhase;
    private final TaskAssignments assignments;
    private final StepWaivers waivers;
    private final PhaseChecks checks;
    private final Consultations consultations;
    private final MessageSource messages;

    MilestoneRequirements(
            CheckPhase checkPhase,
            TaskAssignments assignments,
            StepWaivers waivers,
            PhaseChecks checks,
            Consultations consultations,
            MessageSource messages) {
        this.checkPhase = checkPhase;
        this.assignments = assignments;
        this.waivers = waivers;
        this.checks = checks;
        this.consultations = consultations;
        this.messages = messages;
    }

    /**
     * Empty if the phase's model has no check.
     *
     * @param processDefinition the phase's model that the initiative runs on, or would start with
     */
    public List<Requirement> of(Initiative initiative, Phase phase, String processDefinition) {
        if (!checkPhase.isInModel(phase, processDefinition)) {
            return List.of();
        }
        Map<String, JsonNode> answers = checkPhase.answers(initiative.id());
        List<CheckResult> results;
        try {
            results = checkPhase.evaluate(initiative.id(), phase, processDefinition, answers);
        } catch (DataAccessException database) {
            throw database;
        } catch (RuntimeException failure) {
            // A chamber's table may fail on answers that are still missing. The overview must open all the same.
            LOG.warn(
                    "Previewing the milestone check of phase {} failed in process definition {}",
                    phase,
                    processDefinition,
                    failure);
            return List.of(new Requirement(
                    text(RuleMessage.of("phase.check.unavailable")), List.of(), State.UNANSWERED, null, null));
        }
        List<CheckResult.Point> points =
                results.stream().flatMap(it -> it.points().stream()).toList();
        Set<CheckSubject> awaited = points.stream()
                .flatMap(it -> Stream.ofNullable(it.subject()))
                .filter(it -> !answers.containsKey(it.form)
                        && initiative.milestone(it.phase).status() == MilestoneStatus.PENDING)
                .collect(Collectors.toCollection(HashSet::new));
        if (!awaited.isEmpty()) {
            awaited.removeIf(skipped(initiative.id(), phase, processDefinition));
        }
        return points.stream()
                .map(it -> requirement(initiative, phase, it, answers.keySet(), awaited))
                .distinct()
                .toList();
    }

    /** Nobody will answer a step that the model lacks, that was waived, or that the process has passed by. */
    private Predicate<CheckSubject> skipped(UUID initiative, Phase phase, String definition) {
        if (!checks.of(initiative, phase, 1).isEmpty()) {
            return it -> true;
        }
        Set<String> forms = new HashSet<>(assignments.singleTaskForms(definition));
        waivers.of(initiative).forEach(it -> forms.remove(TaskRow.kebab(it.element())));
        return it -> it.phase == phase && !forms.contains(it.form);
    }

    private Requirement requirement(
            Initiative initiative,
            Phase phase,
            CheckResult.Point point,
            Set<String> answered,
            Set<CheckSubject> awaited) {
        CheckSubject subject = point.subject();
        State state = point.met() ? State.MET : State.MISSING;
        String text = text(point.reason());
        List<String> figures = Figures.texts(point.figures(), messages);
        if (subject == null || !initiative.milestone(phase).status().open()) {
            return new Requirement(text, figures, state, null, null);
        }
        if (awaited.contains(subject)) {
            return new Requirement(text(subject.requirement()), List.of(), State.UNANSWERED, subject.form, null);
        }
        if (answered.contains(subject.form) && isCorrectable(initiative, subject)) {
            return new Requirement(text, figures, state, subject.form, null);
        }
        String url = subject.page == null ? null : "/initiatives/" + initiative.id() + "/" + subject.page;
        return new Requirement(text, figures, state, null, url);
    }

    /** No answer founds a council, and a plan stays as its advisers read it until the council returns it. */
    private boolean isCorrectable(Initiative initiative, CheckSubject subject) {
        MilestoneStatus status = initiative.milestone(subject.phase).status();
        boolean advised = subject == CheckSubject.STRATEGY
                && status == MilestoneStatus.PENDING
                && !consultations.of(initiative.id(), subject.phase).isEmpty();
        return status.open() && subject != CheckSubject.FOUNDATIONS && !advised;
    }

    private String text(RuleMessage message) {
        return message.in(messages, LocaleContextHolder.getLocale());
    }
}
