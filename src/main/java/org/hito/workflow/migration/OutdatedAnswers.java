package org.hito.workflow.migration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.form.FormField;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.region.OwnVariables.Variable;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormTextSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Finds the stored answers that a new model reads and cannot use, because their question has changed. */
@Component
class OutdatedAnswers {

    /** @param question its label in the current language */
    record OutdatedAnswer(UserTask task, String question) {}

    private final ProcessAnswers answers;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;

    OutdatedAnswers(ProcessAnswers answers, FormEntries entries, DeployedForms forms, FormTextSource texts) {
        this.answers = answers;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
    }

    List<OutdatedAnswer> of(RunningInstance instance, FlowGraph target) {
        Map<String, List<Variable>> read = answers.variables(instance.latest()).answers();
        return target.tasks().stream()
                .filter(it -> read.containsKey(it.getCamundaFormRef()))
                .flatMap(it -> of(instance, it, Objects.requireNonNull(read.get(it.getCamundaFormRef()))))
                .toList();
    }

    private Stream<OutdatedAnswer> of(RunningInstance instance, UserTask task, List<Variable> read) {
        return entries.newestAbout(instance.businessKey(), task.getCamundaFormRef()).stream()
                .flatMap(entry -> read.stream().filter(it -> !fits(entry.data().path(it.name()), it)))
                .map(it -> new OutdatedAnswer(task, label(instance, task, it.name())));
    }

    /** A question that was never asked has no answer, which conditions can read. */
    private static boolean fits(JsonNode answer, Variable variable) {
        if (answer.isMissingNode() || answer.isNull()) {
            return true;
        }
        return switch (variable.kind()) {
            case BOOLEAN -> answer.isBoolean();
            case NUMBER -> answer.isNumber();
            case CHOICE -> answer.isString() && variable.values().contains(answer.stringValue());
            case DATE -> answer.isString() && answer.stringValue().matches("\\d{4}-\\d{2}-\\d{2}");
            case TEXT -> answer.isString();
        };
    }

    private String label(RunningInstance instance, UserTask task, String key) {
        DeployedForms.DeployedForm form = forms.of(instance.latest(), task.getCamundaFormRef());
        return form.schema()
                .localised(texts.of(form, LocaleContextHolder.getLocale()))
                .field(key)
                .map(FormField::label)
                .orElse(key);
    }
}
