package org.hito.council.minutes.signing;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;

/**
 * The request body with which the chair or secretary signs minutes.
 *
 * @param password the signer's password, typed again
 * @param statement what the signer declares; a boolean, or a value without letters, becomes the standard statement
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentSignature")
public record MinutesSignatureRequest(
        @Schema(format = "password") @Secret @Nullable String password,
        @Nullable String statement,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    @Override
    public String toString() {
        return "SentSignature[" + statement + "]";
    }
}
