package org.hito.workflow.task;

import java.util.Locale;
import java.util.Optional;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds a task's name in the user's language: its label in the model, plus the step that it concerns if the label is
 * generic. A reopened step has its own name.
 */
@Component
public class TaskNames {

    private static final String REWORK = "UserTask_ReworkStep";

    private final Models models;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final TaskAssignments assignments;
    private final MessageSource messages;

    TaskNames(
            Models models,
            DeployedForms forms,
            FormTextSource texts,
            TaskAssignments assignments,
            MessageSource messages) {
        this.models = models;
        this.forms = forms;
        this.texts = texts;
        this.assignments = assignments;
        this.messages = messages;
    }

    public String of(TaskRow row) {
        Locale locale = LocaleContextHolder.getLocale();
        String label = label(row, locale);
        return step(row)
                .map(it -> row.element().equals(REWORK) ? it : label + ": " + it)
                .orElse(label);
    }

    /** A label that the chamber has reworded is kept. */
    private String label(TaskRow row, Locale locale) {
        String label = models.labelIn(row.processDefinition(), row.element(), locale);
        String key = row.nameKey();
        return key != null
                        && label.equals(messages.getMessage("task.standard-label." + row.element(), null, "", locale))
                ? messages.getMessage(key, null, locale)
                : label;
    }

    /** Returns the step that a task concerns if its own name does not say it. */
    Optional<String> step(TaskRow row) {
        return row.form().equals(row.kebab()) || assignments.hasFixedForm(row.processDefinition(), row.element())
                ? Optional.empty()
                : Optional.of(title(row, LocaleContextHolder.getLocale()));
    }

    /** Why the director has a task that the model assigns to another role or group, or null. */
    @Nullable
    String fallbackReason(TaskRow row) {
        if (row.routing() != TaskRow.Routing.FALLBACK) {
            return null;
        }
        TaskAssignment assignment = assignments.of(row.processDefinition(), row.element(), row.form());
        String role = assignment.isForRequester() ? "requester" : "role";
        String kind = TaskAssignment.ROLES.containsAll(assignment.groups()) ? role : "group";
        return messages.getMessage(
                "task-routing.fallback." + (assignment.person().isEmpty() ? kind : "person"),
                new Object[] {String.join(", ", assignment.candidates())},
                LocaleContextHolder.getLocale());
    }

    private String title(TaskRow row, Locale locale) {
        return forms.find(row.processDefinition(), row.form())
                .map(form -> form.schema().localised(texts.of(form, locale)).title())
                .orElse(row.form());
    }
}
