package org.hito.form;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates the answer to a single field that is not a group or list. */
final class ValueCheck {
    private ValueCheck() {}

    /** Why a value was rejected. */
    record Rejection(String code, Map<String, Object> args) {}

    /**
     * @param value the typed answer; null if it is missing or was rejected
     * @param seen the value that the hide conditions of later fields see
     */
    record Result(
            @Nullable JsonNode value,
            @Nullable JsonNode seen,
            @Nullable Rejection error) {}

    static Result of(FormField field, @Nullable JsonNode sent, FormDataValidator.Mode mode) {
        FieldUnderCheck checkedField = new FieldUnderCheck(field, mode == FormDataValidator.Mode.COMPLETE);
        if (sent == null || sent.isNull()) {
            return checkedField.missing(sent);
        }
        return switch (field.type()) {
            case TEXTFIELD, TEXTAREA -> TextCheck.of(checkedField, sent);
            case NUMBER -> NumberCheck.of(checkedField, sent);
            case DATE -> DateCheck.of(checkedField, sent);
            case CHECKBOX -> ChoiceCheck.checkbox(checkedField, sent);
            case SELECT, RADIO -> ChoiceCheck.singleChoice(checkedField, sent);
            case CHECKLIST, TAGLIST -> ChoiceCheck.multipleChoice(checkedField, sent);
            case FILES -> ChoiceCheck.documents(checkedField, sent);
            case GROUP, LIST, TEXT, SEPARATOR -> throw new IllegalArgumentException(field.path() + " holds no value");
        };
    }
}
