package org.hito.council.question;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.jspecify.annotations.Nullable;

/**
 * The text of a question or of its answer.
 *
 * @param others unknown keys
 */
@Schema(name = "SentText")
record QuestionTextRequest(
        @Nullable String text,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) implements ExtraKeys {

    private static final int MAX_LENGTH = 2_000;

    String validate(InputCheck check) {
        String valid = check.text("text", text, MAX_LENGTH);
        check.validate();
        return valid;
    }
}
