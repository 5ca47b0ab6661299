package org.hito.identity.token;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ExtraKeys;
import org.hito.identity.TokenArea;
import org.jspecify.annotations.Nullable;

/** The requested properties of a new token. Every field is optional. */
public record TokenRequest(
        @Schema(description = "What the token is for", example = "Power BI") @Nullable
        String name,

        @Schema(
                description = "WRITE if absent",
                allowableValues = {"READ", "WRITE", "WORKER"})
        @Nullable
        String scope,

        @Schema(
                description =
                        "A timestamp with an offset, or the last valid day. By default 30 days from now, and at most 366")
        @Nullable
        String expiresAt,

        @Schema(description = "The topics of a WORKER token; every topic if absent") @Nullable
        List<@Nullable String> topics,

        @ArraySchema(
                arraySchema = @Schema(description = "The parts of the API that the token may call; all if absent"),
                schema = @Schema(implementation = TokenArea.class))
        @Nullable
        List<@Nullable String> areas,

        @Schema(description = "For administrators: the service account that will own the token") @Nullable
        UUID serviceAccount,

        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
