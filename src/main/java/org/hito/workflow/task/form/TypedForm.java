package org.hito.workflow.task.form;

import java.util.List;
import java.util.Locale;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.form.FormView;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.draft.DraftInput;
import org.springframework.context.MessageSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * A form's raw input from an HTML page, which works without JavaScript.
 *
 * @param initial the form's initial data
 */
public record TypedForm(FormSchema schema, ObjectNode initial, MultiValueMap<String, String> typed) {

    public static TypedForm of(FormSchema schema, ObjectNode initial, MultiValueMap<String, String> params) {
        return new TypedForm(schema, initial, plain(params));
    }

    public static TypedForm of(TaskForms.PreparedForm preparedForm, MultiValueMap<String, String> params) {
        return of(preparedForm.schema(), preparedForm.initial(), params);
    }

    /** Returns the request parameters without the CSRF token and the idempotency key. */
    public static MultiValueMap<String, String> plain(MultiValueMap<String, String> params) {
        MultiValueMap<String, String> all = new LinkedMultiValueMap<>(params);
        all.remove("_csrf");
        all.remove(Idempotency.FIELD);
        return all;
    }

    /** Whether the user only edited the form, for example by adding a row, without submitting it. */
    public boolean isEdit() {
        return HtmlFormDecoder.isEdit(typed);
    }

    public ObjectNode data() {
        return HtmlFormDecoder.decode(schema, typed, initial);
    }

    public DraftInput draftInput() {
        return DraftInput.of(schema, initial, typed);
    }

    /** Builds the view that shows the form again with all its input. */
    public FormView redisplay(List<FieldError> errors, MessageSource messages, Locale locale) {
        ObjectNode data = FormDataValidator.overlay(schema, HtmlFormDecoder.edit(schema, typed, initial), initial);
        return FormView.of(schema, data, errors, messages, locale);
    }
}
