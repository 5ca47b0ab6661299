package org.hito.annulment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Annulment}, or the request for one.
 *
 * @param councilItem present only if the council was asked. The record then stays until the council approves
 */
public record AnnulmentResult(
        String type,
        UUID id,
        @Nullable UUID initiative,
        @Nullable String title,
        String grounds,
        @Nullable UUID replacedBy,
        UUID person,
        Instant at,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID councilItem) {

    static AnnulmentResult of(Annulment it) {
        return new AnnulmentResult(
                it.type(),
                it.id(),
                it.initiative(),
                it.title(),
                it.grounds(),
                it.replacedBy(),
                it.person(),
                it.at(),
                null);
    }
}
