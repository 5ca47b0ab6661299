package org.hito.workflow.task.form;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskRow;
import org.springframework.core.ResolvableType;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills and validates a task's form, and applies its submission. If a form has no handler, its answers are only
 * stored.
 *
 * @param <F> a record named after the form, whose components are the form's keys
 */
public interface FormHandler<F> {

    /** The form that the record is named after: {@code RecordCommitmentsForm} is {@code record-commitments}. */
    default String formId() {
        return TaskRow.kebab(type().getSimpleName().replaceFirst("Form$", ""));
    }

    @SuppressWarnings("unchecked")
    default Class<F> type() {
        return (Class<F>) Objects.requireNonNull(
                ResolvableType.forClass(FormHandler.class, getClass()).resolveGeneric(0));
    }

    default FormPrefill prefill(TaskFacts task) {
        return FormPrefill.NONE;
    }

    /** Returns the submitted answers, of any shape, with those that may be left open. Validation follows. */
    default ObjectNode completed(TaskFacts task, FormSchema form, ObjectNode sent) {
        return sent;
    }

    /** Adapts the form to this task, for example the labels or number of its options. */
    default FormSchema offered(TaskFacts task, FormSchema form) {
        return form;
    }

    /**
     * Whether the form is prefilled with its previous submission for the same subject. False if each submission is a new
     * action.
     */
    default boolean beginsWithLastEntry() {
        return true;
    }

    /** The fields that are never prefilled from the previous submission, because each needs a new decision. */
    default Set<String> neverPrefilled() {
        return Set.of();
    }

    /** Whether the answers must not be stored, either as a draft or with the task, as in a secret ballot. */
    default boolean secret(TaskFacts task) {
        return false;
    }

    /** Whether the form is a decision, whose page shows the steps that the chamber has added before it. */
    default boolean decides() {
        return false;
    }

    /**
     * Whether the task is offered as the next step to the user who did the previous one. False if it would undo that step's
     * decision.
     */
    default boolean offeredNext() {
        return true;
    }

    /**
     * Whether the form can be corrected after its task is done. {@link #submitted} is then called again, as in a rework,
     * and must replace all effects of the old ones. Never true if a gateway reads an answer.
     */
    default boolean correctable() {
        return false;
    }

    /**
     * Validates across fields. It gets the individually valid answers even if others are invalid, so that users can fix all
     * errors at once.
     */
    default List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return List.of();
    }

    /** Checks business rules that the schema cannot express and that need the whole form. Returns all errors at once. */
    default List<FieldError> check(TaskFacts task, F form) {
        return List.of();
    }

    /**
     * Called before a page or the API submits the form. It may cancel a task that is out of date, and open another.
     *
     * @return the key of the message that explains it, or empty if the task can be submitted
     */
    default Optional<String> replaceIfOutdated(Supplier<TaskFacts> load) {
        return Optional.empty();
    }

    /**
     * Runs the form's use case, in the transaction that completes the task.
     *
     * @return the few process variables that gateways read
     */
    Map<String, Object> submitted(TaskFacts task, F form);

    /** The same for a handler that needs to know which rows were carried from earlier forms. */
    default Map<String, Object> submitted(TaskFacts task, F form, ListIds rowIds) {
        return submitted(task, form);
    }
}
