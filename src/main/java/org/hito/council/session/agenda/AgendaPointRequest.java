package org.hito.council.session.agenda;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * A point to add to an agenda: either an item that is waiting for the body, or a new one.
 *
 * @param item the id of a waiting item, or null
 * @param title the title of a new item
 * @param text what the body is asked about the new item
 * @param grounds reasons for shorter notice than the rule requires, if the chair may shorten it
 * @param onlyInSession the new item never goes to a written vote, for example an election
 * @param heard there is no vote on the new item
 * @param presenter who presents the new item
 * @param minutes the planned duration
 * @param ratifies the id of the round whose disputed decision the new item ratifies
 * @param others unknown keys, which are rejected
 */
@Schema(name = "SentPoint")
record AgendaPointRequest(
        @Nullable String item,
        @Nullable String title,
        @Nullable String text,
        @Nullable String grounds,
        @Nullable Boolean onlyInSession,
        @Nullable Boolean heard,
        @Nullable String presenter,
        @Nullable Integer minutes,
        @Nullable String ratifies,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
