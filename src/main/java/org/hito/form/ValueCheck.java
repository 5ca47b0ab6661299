package org.hito.form;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates the answer to a single field that is not a group or list. */
final class ValueCheck {
    private ValueCheck() {}

    /** Why a value was rejected. */
    record Refusal(String code, Map<String, Object> args) {}

    /**
     * @param value the typed answer; null if it is missing or was rejected
     * @param seen the value that the hide conditions of later fields see
     */
    record Result(@Nullable JsonNode value, @Nullable JsonNode seen, @Nullable Refusal error) {}

    static Result of(FormField field, @Nullable JsonNode sent, FormData.Mode mode) {
        Question asked = new Question(field, mode == FormData.Mode.COMPLETE);
        if (sent == null || sent.isNull()) {
            return asked.missing(sent);
        }
        return switch (field.type()) {
            case TEXTFIELD, TEXTAREA -> TextCheck.of(asked, sent);
            case NUMBER -> NumberCheck.of(asked, sent);
            case DATE -> DateCheck.of(asked, sent);
            case CHECKBOX -> ChoiceCheck.tick(asked, sent);
            case SELECT, RADIO -> ChoiceCheck.one(asked, sent);
            case CHECKLIST, TAGLIST -> ChoiceCheck.some(asked, sent);
            case FILES -> ChoiceCheck.documents(asked, sent);
            case GROUP, LIST, TEXT, SEPARATOR -> throw new IllegalArgumentException(field.path() + " holds no value");
        };
    }
}
