package org.hito.firms.encounter;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What was changed about an encounter or about something that came of it.
 *
 * @param name of what was changed
 * @param removed whether it is not there any more
 * @param answers that were changed; of what was removed, all
 */
public record EncounterChange(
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
     * @param key of the field in its form
     * @param before null where nothing stood there
     */
    @Schema(name = "ChangedAnswer")
    public record ChangedAnswer(String key, @Nullable String before, @Nullable String after) {}
}
