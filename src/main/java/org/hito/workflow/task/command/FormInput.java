package org.hito.workflow.task.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The answers that were submitted to a {@link FormCommand} (a command whose input is a form), with methods to validate them. */
public final class FormInput {

    private final FormSubmission submission;
    private final TaskForms.PreparedForm form;
    private final ObjectNode sent;
    private final @Nullable UUID initiative;
    private final Supplier<Permission> precondition;
    private FormSubmission.@Nullable Accepted accepted;

    FormInput(
            FormSubmission submission,
            TaskForms.PreparedForm form,
            ObjectNode sent,
            @Nullable UUID initiative,
            Supplier<Permission> precondition) {
        this.submission = submission;
        this.form = form;
        this.sent = sent;
        this.initiative = initiative;
        this.precondition = precondition;
    }

    /** The form that the answers are validated against. */
    public TaskForms.PreparedForm form() {
        return form;
    }

    /** The answers as they were sent, not validated. */
    public ObjectNode raw() {
        return sent;
    }

    /** Rejects the answers with all their errors, checks the command's precondition, and returns them as a record. */
    public <F> F validate(Class<F> type) {
        return validate(type, answers -> List.of());
    }

    /** @param rules finds further errors; it sees only the answers that are valid by themselves */
    public <F> F validate(Class<F> type, Function<Answers, List<FieldError>> rules) {
        return validate(form, sent, type, rules);
    }

    /** For a form whose options depend on the answers: validates against a variant that the command has derived from them. */
    public <F> F validate(
            TaskForms.PreparedForm variant,
            ObjectNode answers,
            Class<F> type,
            Function<Answers, List<FieldError>> rules) {
        FormSubmission.Accepted valid =
                submission.accept(variant.schema(), answers, variant.initial(), initiative, rules);
        accepted = valid;
        precondition.get().require();
        return submission.read(valid.data(), type);
    }

    /** Rejects the answers if there are errors that could only be found after validation. */
    public void reject(List<FieldError> errors) {
        submission.rejectIfInvalid(form.schema(), errors);
    }

    /** The validated answers, converted to the types of their fields. */
    public ObjectNode data() {
        return accepted().data();
    }

    /** The SHA-256 hash of each file that the validated answers refer to, by document id. */
    public Map<String, String> evidence() {
        return accepted().evidence();
    }

    FormSubmission.Accepted accepted() {
        return Objects.requireNonNull(accepted, "The command has not validated its input");
    }
}
