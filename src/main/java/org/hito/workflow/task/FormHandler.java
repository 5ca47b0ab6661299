package org.hito.workflow.task;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.platform.Permission;
import org.springframework.core.ResolvableType;

/**
 * What the submission of a form changes. Forms without a handler are kept as entries of the dossier, like any other.
 *
 * @param <F> record named after the form, whose components are the form's keys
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

    /** The form as this task hands it out, where what it is about decides on the words or number of its options. */
    default FormSchema offered(TaskFacts task, FormSchema form) {
        return form;
    }

    /** Whether the form begins with what was entered in it before about the same thing; not where each is a fresh act. */
    default boolean beginsWithLastEntry() {
        return true;
    }

    /** Keys of a form that begins with its last entry which are asked without an answer all the same: each time is a decision. */
    default Set<String> decidedAnew() {
        return Set.of();
    }

    /** Whether nothing of what is typed may be kept here, neither as a draft nor with the task: a secret ballot. */
    default boolean secret(TaskFacts task) {
        return false;
    }

    /** Whether the form is a decision, whose page shows the steps that the chamber has added before it. */
    default boolean decides() {
        return false;
    }

    /** Whether its task is offered to whoever did the step before it; not where it undoes what that step decided. */
    default boolean offeredNext() {
        return true;
    }

    /**
     * Whether the form can be corrected after its task is done: {@link #submitted} comes again with the other answers, and all
     * that followed from those before follows from them. Never where a gateway reads an answer.
     */
    default boolean correctable() {
        return false;
    }

    /** Leave to put answers in the place of those before, where that undoes nothing that has happened since. */
    default Permission correction(TaskFacts task, F before, F after) {
        return Permission.granted();
    }

    /**
     * What is wrong between answers. It is asked of those that are right by themselves, also while others are refused, so that
     * people mend all at once.
     */
    default List<FieldError> between(TaskFacts task, Answers answers) {
        return List.of();
    }

    /** Rules of the business that a schema cannot say and that need the whole form; all of them at once. */
    default List<FieldError> check(TaskFacts task, F form) {
        return List.of();
    }

    /**
     * One use case, in the transaction that completes the task.
     *
     * @return the few facts that a gateway reads
     */
    Map<String, Object> submitted(TaskFacts task, F form);
}
