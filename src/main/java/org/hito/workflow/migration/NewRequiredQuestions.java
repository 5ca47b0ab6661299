package org.hito.workflow.migration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Finds, before a migration, the questions that the new forms require and that a finished step has not answered. */
@Component
class NewRequiredQuestions {

    /** The title and the question are in the current language. */
    record Unanswered(String process, String form, String title, String question) {}

    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final UnaskedQuestions unaskedQuestions;

    NewRequiredQuestions(
            FormEntries entries, DeployedForms forms, FormTextSource texts, UnaskedQuestions unaskedQuestions) {
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.unaskedQuestions = unaskedQuestions;
    }

    /** Leaves out the {@link UnaskedQuestions}, which the migration names with their consequence. */
    List<Unanswered> of(List<RunningInstance> outdated) {
        List<RunningInstance> migrated =
                outdated.stream().filter(it -> !it.isVote()).toList();
        List<Unanswered> found = migrated.stream()
                .flatMap(instance -> FormEntry.latest(entries.withoutBallots(instance.businessKey())).stream()
                        .flatMap(it -> in(it, instance)))
                .distinct()
                .toList();
        if (found.isEmpty()) {
            return found;
        }
        Set<List<String>> named = migrated.stream()
                .flatMap(it -> unaskedQuestions.of(it).stream())
                .map(it -> List.of(it.form(), it.question()))
                .collect(Collectors.toSet());
        return found.stream()
                .filter(it -> !named.contains(List.of(it.form(), it.question())))
                .toList();
    }

    private Stream<Unanswered> in(FormEntry entry, RunningInstance instance) {
        return forms.find(instance.latest(), entry.form()).stream().flatMap(form -> {
            FormSchema schema = form.schema().localised(texts.of(form, LocaleContextHolder.getLocale()));
            ObjectNode answers = FormDataValidator.carriedOver(schema, entry.data());
            return FormDataValidator.check(schema, answers, answers, FormDataValidator.Mode.COMPLETE).errors().stream()
                    .filter(it -> it.code().equals("required"))
                    .map(FieldError::field)
                    .flatMap(it -> schema.field(it).stream())
                    .filter(it -> isNew(it, entry, instance))
                    .map(it -> new Unanswered(entry.process(), entry.form(), schema.title(), it.label()));
        });
    }

    /** An earlier migration has named those that the instance's own models require. */
    private boolean isNew(FormField field, FormEntry entry, RunningInstance instance) {
        return Stream.of(
                        Optional.of(forms.in(entry.deployment(), entry.form())),
                        forms.find(instance.definition(), entry.form()))
                .flatMap(Optional::stream)
                .flatMap(it -> it.schema().field(field.path()).stream())
                .noneMatch(FormField::required);
    }
}
