package org.hito.workflow.task.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.LastChanges;
import org.hito.command.EditConflict;
import org.hito.document.Documents;
import org.hito.form.FieldError;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.FormView;
import org.hito.form.HtmlFormDecoder;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.list.ListAdditions;
import org.hito.workflow.list.ListViews;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between a form's HTML and its data: it decodes request parameters and uploads, and builds the view. */
@Component
public class TaskBrowserForm {

    private final UploadDocument upload;
    private final Documents documents;
    private final MessageSource messages;
    private final ListAdditions additions;
    private final ListViews lists;
    private final TaskForms forms;
    private final LastChanges changes;

    TaskBrowserForm(
            UploadDocument upload,
            Documents documents,
            MessageSource messages,
            ListAdditions additions,
            ListViews lists,
            TaskForms forms,
            LastChanges changes) {
        this.upload = upload;
        this.documents = documents;
        this.messages = messages;
        this.additions = additions;
        this.lists = lists;
        this.forms = forms;
        this.changes = changes;
    }

    /** Returns the form parameters of a page without uploads. */
    public MultiValueMap<String, String> typed(MultiValueMap<String, String> params) {
        return TypedForm.plain(params);
    }

    /**
     * Stores the uploaded files, and adds each to the parameters under its field. Pasted and ticked rows are added too.
     *
     * @return whether a button that saves or submits has found such rows. The caller then saves the draft and shows the form again
     */
    public boolean addUploads(
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            MultiValueMap<String, MultipartFile> files,
            @Nullable UUID initiative) {
        if (initiative != null) {
            files.forEach((field, sent) -> sent.stream()
                    .filter(file -> !file.isEmpty() && !field.startsWith(ListAdditions.FILE))
                    .forEach(file ->
                            typed.add(field, Idempotency.preparing(() -> store(preparedForm, initiative, file)))));
        }
        return additions.apply(preparedForm.schema(), preparedForm.initial(), typed, files, initiative)
                && !HtmlFormDecoder.isEdit(typed);
    }

    /** Says why the form is shown again, at the top of the page, because the list can be far below. */
    public static void explainAddedRows(MultiValueMap<String, String> typed, Model model) {
        boolean onlySaves = "draft".equals(typed.getFirst(HtmlFormDecoder.ACTION));
        model.addAttribute("notice", onlySaves ? "list.waiting.saved" : "list.waiting.stopped");
        model.addAttribute("noticeTone", "warm");
    }

    public ObjectNode decode(FormSchema schema, MultiValueMap<String, String> params, ObjectNode initial) {
        return HtmlFormDecoder.decode(schema, params, initial);
    }

    public FormView view(
            PreparedForm preparedForm,
            ObjectNode data,
            List<FieldError> errors,
            @Nullable UUID initiative,
            Locale locale) {
        FormView view = FormView.of(preparedForm.schema(), data, errors, documents(initiative), messages, locale)
                .withPrefillSources(earlierAnswers(preparedForm, initiative));
        return lists.addTo(view, preparedForm.schema(), data, initiative, forms::title);
    }

    /** The answers as text, for the user to check before confirming them. */
    public List<FormValue> values(PreparedForm form, ObjectNode data, @Nullable UUID initiative) {
        ObjectNode shown = FormDataValidator.overlay(form.schema(), data, form.initial());
        return FormValues.of(form.schema(), shown, documents(initiative), messages, LocaleContextHolder.getLocale());
    }

    /** Describes the other person's change to a stale form. */
    public EditConflict conflict(StaleForm.Merge merge, @Nullable UUID initiative, Locale locale) {
        ObjectNode saved = merge.current().data().objectNode();
        List<FormValue> values = new ArrayList<>();
        for (FormField field : merge.changed()) {
            JsonNode value = merge.current().data().path(field.key());
            if (value.isEmpty() && value.asString("").isEmpty()) {
                values.add(
                        FormValue.of(field.path(), field.label(), messages.getMessage("conflict.empty", null, locale)));
            } else {
                saved.set(field.key(), value);
            }
        }
        values.addAll(0, FormValues.of(merge.current().schema(), saved, documents(initiative), messages, locale));
        return new EditConflict(
                Optional.ofNullable(merge.log()).flatMap(changes::of).orElse(null),
                values,
                merge.contested().stream().map(FormField::label).toList());
    }

    /** Returns the answers from earlier forms, with their documents. */
    private Map<String, FormView.PrefilledAnswer> earlierAnswers(PreparedForm preparedForm, @Nullable UUID initiative) {
        Map<String, FormView.PrefilledAnswer> prefilled =
                new HashMap<>(preparedForm.known().get());
        prefilled.replaceAll((path, prefilledAnswer) -> preparedForm
                .schema()
                .field(path)
                .filter(it -> it.type() == FieldType.FILES)
                .map(it -> new FormView.PrefilledAnswer(
                        prefilledAnswer.answer(),
                        prefilledAnswer.source(),
                        prefilledAnswer
                                .answer()
                                .valueStream()
                                .flatMap(id -> document(initiative, id.asString("")).stream())
                                .toList()))
                .orElse(prefilledAnswer));
        return prefilled;
    }

    /** Looks up the documents that answers refer to. */
    public FormDocuments documents(@Nullable UUID initiative) {
        return id -> document(initiative, id);
    }

    private Optional<FormDocument> document(@Nullable UUID initiative, String id) {
        return initiative == null
                ? Optional.empty()
                : documents.views(initiative, List.of(id)).stream()
                        .findFirst()
                        .map(it -> new FormDocument(
                                it.id().toString(),
                                it.name(),
                                Math.max(1, it.size() / 1024) + " KB",
                                "/documents/" + it.id()));
    }

    private String store(PreparedForm preparedForm, UUID initiative, MultipartFile file) {
        String name = Optional.ofNullable(file.getOriginalFilename()).orElse("");
        return upload.stream(initiative, name, file, preparedForm.reference())
                .id()
                .toString();
    }
}
