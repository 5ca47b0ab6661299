package org.hito.firms.encounter;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * What somebody at the door saw.
 *
 * @param others keys that have no place in it
 */
public record SentMarks(
        @Nullable List<SentMark> marks,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {

    /**
     * @param firm id of one on the list, or null for one that came unannounced
     * @param name of that one
     * @param came false takes a mark back
     * @param ago how many seconds ago it was seen, for what was kept without network
     */
    public record SentMark(@Nullable String firm, @Nullable String name, @Nullable Boolean came, @Nullable Long ago) {}
}
