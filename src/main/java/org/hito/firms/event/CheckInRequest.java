package org.hito.firms.event;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * Check-ins that a device sends for an event.
 *
 * @param others unknown JSON keys
 */
@Schema(name = "SentMarks")
public record CheckInRequest(
        @Nullable List<CheckInMark> marks,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    /**
     * @param firm the id of a listed firm, or null for one that came unannounced
     * @param name the name of the unannounced firm
     * @param came false undoes a check-in
     * @param ago the check-in's age in seconds, if it was stored offline
     */
    @Schema(name = "SentMark")
    public record CheckInMark(
            @Nullable String firm,
            @Nullable String name,
            @Nullable Boolean came,
            @Nullable Long ago) {}
}
