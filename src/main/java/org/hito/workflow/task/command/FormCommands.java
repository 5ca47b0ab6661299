package org.hito.workflow.task.command;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.hito.command.CommandDefinition;
import org.hito.command.Commands;
import org.hito.command.Edit;
import org.hito.command.FormDataRequest;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Prepares the forms of {@link FormCommand}s and runs these commands. */
@Component
public class FormCommands {

    private final Commands commands;
    private final ObjectProvider<TaskForms> forms;
    private final FormSubmission submission;

    FormCommands(Commands commands, ObjectProvider<TaskForms> forms, FormSubmission submission) {
        this.commands = commands;
        this.forms = forms;
        this.submission = submission;
    }

    /** The command's form as the current user receives it. */
    public <S, R> TaskForms.PreparedForm form(Class<? extends FormCommand<S, R>> type, @Nullable UUID subject) {
        return form(commands.definition(type), Target.of(subject), false);
    }

    public <S, R> R submit(Class<? extends FormCommand<S, R>> type, @Nullable UUID subject, ObjectNode data) {
        return submit(type, Target.of(subject), data);
    }

    public <S, R> R submit(Class<? extends FormCommand<S, R>> type, Target target, ObjectNode data) {
        return submit(commands.definition(type), target, new FormDataRequest(data, null), (subject, result) -> result);
    }

    /** Runs a generated command, which has no class to be named by. */
    public void submit(String formId, UUID subject, ObjectNode data) {
        CommandDefinition<?, ?> definition = commands.all().stream()
                .filter(it -> it.route().name().equals(formId))
                .findFirst()
                .orElseThrow();
        submit(definition, Target.of(subject), new FormDataRequest(data, null), (found, result) -> result);
    }

    /** The answers to a form that another kind of command has prepared. */
    public FormInput input(TaskForms.PreparedForm form, ObjectNode answers, @Nullable UUID initiative) {
        return new FormInput(submission, form, answers, initiative, Permission::granted);
    }

    <S, R> ResponseEntity<Object> respond(CommandDefinition<S, R> definition, Target target, FormDataRequest sent) {
        FormDataRequest body = page(definition).flatBody() ? submission.wrapped(sent) : sent;
        return commands.response(
                definition, submit(definition, target, body, (subject, result) -> definition.announce(result)), target);
    }

    /** @param outcome makes the return value from the subject and the result */
    <S, R, T> T submit(
            CommandDefinition<S, R> definition, Target route, FormDataRequest sent, BiFunction<S, R, T> outcome) {
        Target target = target(definition, route, sent);
        return commands.execute(definition, target, subject -> {
            FormCommand<S, R> command = command(definition);
            TaskForms.PreparedForm form = form(definition, subject, target);
            requireCurrent(command, subject, form, sent.data());
            FormInput input = new FormInput(
                    submission,
                    form,
                    submission.data(sent, definition.route().name()),
                    definition.subjects().initiative(subject),
                    () -> command.precondition(subject));
            R result = command.execute(subject, input);
            // Rolls the effect back if the command did not validate.
            input.accepted();
            return outcome.apply(subject, result);
        });
    }

    /**
     * The form with this id. If several commands share it, the first one that finds the subject prepares it.
     *
     * @param toFillIn whether the precondition must hold too; it need not for saving a draft
     */
    public TaskForms.PreparedForm form(String formId, @Nullable UUID subject, boolean toFillIn) {
        NotFound missing = null;
        List<CommandDefinition<?, ?>> sharing = commands.all().stream()
                .filter(it ->
                        it.command() instanceof FormCommand && it.route().name().equals(formId))
                // A command without a subject finds any id, and would hide the edit form of a record.
                .sorted(Comparator.comparing(it -> subject != null && it.subjectType() == None.class))
                .toList();
        for (CommandDefinition<?, ?> definition : sharing) {
            try {
                return form(definition, Target.of(subject), toFillIn);
            } catch (NotFound notThisOne) {
                missing = missing == null ? notThisOne : missing;
            }
        }
        throw missing == null ? new NotFound("problem.form-not-found") : missing;
    }

    private <S> TaskForms.PreparedForm form(CommandDefinition<S, ?> definition, Target target, boolean toFillIn) {
        return permittedForm(definition, definition.subjects().find(target), target, toFillIn);
    }

    <S> TaskForms.PreparedForm permittedForm(
            CommandDefinition<S, ?> definition, S subject, Target target, boolean toFillIn) {
        definition.command().permission(subject).require();
        TaskForms.PreparedForm form = form(definition, subject, target);
        if (toFillIn) {
            definition.command().precondition(subject).require();
        }
        return form;
    }

    private <S> TaskForms.PreparedForm form(CommandDefinition<S, ?> definition, S subject, Target target) {
        FormCommand<S, ?> command = command(definition);
        UUID about = Ids.find(target.text("id")).orElse(null);
        return command.adjust(
                forms.getObject().blank(definition.route().name(), command.prefill(subject), about), subject);
    }

    @SuppressWarnings("unchecked")
    private static <S> void requireCurrent(
            FormCommand<S, ?> command, S subject, TaskForms.PreparedForm form, @Nullable ObjectNode typed) {
        if (command instanceof Edit && typed != null) {
            Edit<S> edit = (Edit<S>) command;
            Optional<StaleForm> stale = StaleForm.detect(form, typed, edit.changes(subject));
            if (stale.isPresent() && edit.isStored(subject)) {
                command.precondition(subject).require();
                throw stale.get();
            }
        }
    }

    private static Target target(CommandDefinition<?, ?> definition, Target route, FormDataRequest sent) {
        String field = page(definition).subjectField();
        ObjectNode data = sent.data();
        return field.isEmpty() || data == null
                ? route
                : route.withId(Ids.find(data.path(field).asString("")).orElse(null));
    }

    static <S, R> FormCommand<S, R> command(CommandDefinition<S, R> definition) {
        return (FormCommand<S, R>) definition.command();
    }

    static CommandForm page(CommandDefinition<?, ?> definition) {
        if (definition.command() instanceof FormCommand.Generated generated) {
            return generated.page();
        }
        return Objects.requireNonNull(
                definition.type().getAnnotation(CommandForm.class), () -> definition.type() + " needs a @CommandForm");
    }
}
