package org.hito.firms.event;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A recorded change to a firm event or to one of its results.
 *
 * @param name the name of the changed item
 * @param removed whether the item was removed
 * @param answers the changed values; for a removal, all values
 */
@Schema(name = "EncounterChange")
public record FirmEventChange(
        UUID id,
        UUID encounter,
        About about,
        String name,
        boolean removed,
        List<ChangedAnswer> answers,
        String grounds,
        UUID person,
        Instant at) {

    public enum About {
        ENCOUNTER,
        CONTACT,
        DEAL
    }

    /**
     * @param key the form field's key
     * @param before null if the field was empty
     */
    @Schema(name = "ChangedAnswer")
    public record ChangedAnswer(
            String key, @Nullable String before, @Nullable String after) {}
}
