package org.hito.council.session;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.HashMap;
import java.util.Map;
import org.hito.command.InputCheck;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;

/**
 * The text fields of a command on a session. They are sent either at the top level or inside {@code data}.
 *
 * @param grounds reasons, or an objection
 * @param text a remark
 * @param then what happens to a point that is left out: WRITTEN_VOTE or ANOTHER_SESSION
 * @param closes the last day of that written vote; the default is the latest day that the rule allows
 * @param member the user name of the attendee whose remark the chair or the secretary types
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentWords")
public record SessionTextRequest(
        @Nullable Map<String, @Nullable Object> data,
        @Nullable String grounds,
        @Nullable String text,
        @Nullable String then,
        @Nullable String closes,
        @Nullable String member,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others) {

    public static final SessionTextRequest NONE = new SessionTextRequest(null, null, null, null, null, null, null);

    /** Returns the fields from wherever they were sent, and reports unknown keys at both levels. */
    public SessionTextRequest unwrap(InputCheck check) {
        Map<String, @Nullable Object> rest = data == null ? new HashMap<>() : new HashMap<>(data);
        SessionTextRequest fields = data == null
                ? this
                : new SessionTextRequest(
                        null,
                        take(rest, "grounds"),
                        take(rest, "text"),
                        take(rest, "then"),
                        take(rest, "closes"),
                        take(rest, "member"),
                        null);
        if (others != null) {
            rest.putAll(others);
        }
        rest.keySet().stream().sorted().forEach(key -> check.add(FieldError.of(key, "unknown")));
        return fields;
    }

    private static @Nullable String take(Map<String, @Nullable Object> fields, String key) {
        Object value = fields.remove(key);
        return value == null ? null : value.toString();
    }
}
