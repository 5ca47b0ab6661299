package org.hito.workflow.task.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormDataRequest;
import org.hito.command.InputChecks;
import org.hito.document.Documents;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormInvalid;
import org.hito.form.FormSchema;
import org.hito.form.FormValidationResult;
import org.hito.form.RowPositions;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.list.RowNameChecks;
import org.hito.workflow.prefill.AttachmentReuse;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Validates submitted form data against its schema and the evidence files that it names. Both pages and the REST API use it. */
@Component
public class FormSubmission {

    private final Documents documents;
    private final InputChecks checks;
    private final JsonMapper json;
    private final CommunityCalendar calendar;
    private final FormDates dates;

    FormSubmission(
            Documents documents, InputChecks checks, JsonMapper json, CommunityCalendar calendar, FormDates dates) {
        this.documents = documents;
        this.checks = checks;
        this.json = json;
        this.calendar = calendar;
        this.dates = dates;
    }

    /** @param evidence SHA-256 (hex) of the documents that the data name, by id */
    public record Accepted(ObjectNode data, Map<String, String> evidence) {}

    /** @param valid the answers that are valid by themselves */
    public record Inspected(Accepted valid, List<FieldError> errors) {}

    /** Returns the complete, type-converted data. Throws {@link FormInvalid} with all errors. */
    public Accepted accept(
            FormSchema schema, ObjectNode sent, @Nullable ObjectNode initial, @Nullable UUID initiative) {
        return accept(schema, sent, initial, initiative, answers -> List.of());
    }

    /** @param between validates across fields; it gets the individually valid answers, so that users see all errors at once */
    public Accepted accept(
            FormSchema schema,
            ObjectNode sent,
            @Nullable ObjectNode initial,
            @Nullable UUID initiative,
            Function<Answers, List<FieldError>> between) {
        return accept(schema, initial, inspect(schema, sent, initial, initiative, between));
    }

    /** Throws with all errors, or else raises the doubts about the answers. */
    Accepted accept(FormSchema schema, @Nullable ObjectNode initial, Inspected inspected) {
        ObjectNode data = inspected.valid().data();
        rejectIfInvalid(schema, inspected.errors());
        dates.question(schema, new Answers(data), initial);
        return inspected.valid();
    }

    Inspected inspect(
            FormSchema schema,
            ObjectNode sent,
            @Nullable ObjectNode initial,
            @Nullable UUID initiative,
            Function<Answers, List<FieldError>> between) {
        FormValidationResult outcome =
                check(schema, withImpliedAnswers(schema, sent), initial, FormDataValidator.Mode.COMPLETE);
        Map<String, String> evidence = evidence(outcome, initial, initiative);
        List<FieldError> errors = new ArrayList<>(outcome.errors());
        outcome.documents().stream()
                .filter(it -> !evidence.containsKey(it.id()))
                .forEach(it -> errors.add(FieldError.of(it.field(), "document")));
        Answers answers = new Answers(outcome.data());
        errors.addAll(dates.errors(schema, answers, initial));
        errors.addAll(RowNameChecks.errors(schema, outcome.data(), initial));
        Set<String> refused = errors.stream().map(FieldError::field).collect(Collectors.toSet());
        Stream.of(
                        answers.notInFuture(schema.fields(), calendar),
                        answers.notPassed(schema.fields(), initial, calendar.today()),
                        answers.inOrder(schema.fields()),
                        between.apply(answers))
                .flatMap(List::stream)
                .filter(it -> !refused.contains(it.field()))
                .distinct()
                .forEach(errors::add);
        return new Inspected(new Accepted(outcome.data(), evidence), errors);
    }

    /** Returns a copy with the answers that follow from others: reused files, and the positions of rows. */
    public static ObjectNode withImpliedAnswers(FormSchema schema, ObjectNode sent) {
        return RowPositions.numbered(schema, AttachmentReuse.apply(schema, sent));
    }

    /** Validates a draft: types are checked, completeness is not. */
    public ObjectNode acceptDraft(FormSchema schema, ObjectNode sent, @Nullable ObjectNode initial) {
        FormValidationResult outcome = check(schema, sent, initial, FormDataValidator.Mode.DRAFT);
        rejectIfInvalid(schema, outcome.errors());
        return outcome.data();
    }

    /** Returns the request's form data. Rejects any other property, so that no field bypasses the form. */
    public ObjectNode data(FormDataRequest sent, String form) {
        rejectUnknownProperties(sent, form);
        return required(sent.data());
    }

    /** Takes the properties of a body without {@code data} as the answers. */
    public FormDataRequest wrapped(FormDataRequest sent) {
        return sent.data() == null
                ? new FormDataRequest(json.valueToTree(Objects.requireNonNullElse(sent.beside(), Map.of())), null)
                : sent;
    }

    /** Rejects unknown properties next to the data. */
    public void rejectUnknownProperties(FormDataRequest sent, String form) {
        rejectIfInvalid(
                form,
                sent.unknown().stream()
                        .sorted()
                        .map(it -> FieldError.of(it, "unknown"))
                        .toList());
    }

    /** Throws if the data are missing. Call it only after checking that the user may see the task. */
    public static ObjectNode required(@Nullable ObjectNode data) {
        if (data == null) {
            throw new BadInput("problem.no-data");
        }
        return data;
    }

    /** Converts form data to the record of the form's handler. */
    public <F> F read(ObjectNode data, Class<F> type) {
        return json.treeToValue(data, type);
    }

    /** Throws if there are errors. */
    public void rejectIfInvalid(FormSchema schema, List<FieldError> errors) {
        rejectIfInvalid(schema.id(), errors);
    }

    /** Throws if there are errors in the input of the form or command with this name. */
    public void rejectIfInvalid(String form, List<FieldError> errors) {
        checks.reject(form, errors);
    }

    private FormValidationResult check(
            FormSchema schema, ObjectNode sent, @Nullable ObjectNode initial, FormDataValidator.Mode mode) {
        return FormDataValidator.check(schema, sent, initial == null ? json.createObjectNode() : initial, mode);
    }

    /** A withdrawn file may stay where it is already attached, but cannot be attached anew. */
    private Map<String, String> evidence(
            FormValidationResult outcome, @Nullable ObjectNode initial, @Nullable UUID initiative) {
        return outcome.documents().isEmpty() || initiative == null
                ? Map.of()
                : documents
                        .views(
                                initiative,
                                outcome.documents().stream().map(it -> it.id()).toList())
                        .stream()
                        .filter(it -> !it.withdrawn()
                                || String.valueOf(initial).contains(it.id().toString()))
                        .collect(Collectors.toMap(it -> it.id().toString(), it -> it.sha256()));
    }
}
