package org.hito.annulment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of annulling a record that was entered by mistake: the {@link Annulment}, or a pending request for it if a
 * council must approve first.
 *
 * @param councilItem present only if the council was asked. The record then stays until the council approves
 * @param kept present only for an import of which records stay; at most 200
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
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID councilItem,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<KeptRecord> kept) {

    static AnnulmentResult of(Annulment it, List<KeptRecord> kept) {
        return new AnnulmentResult(
                it.type(),
                it.id(),
                it.initiative(),
                it.title(),
                it.grounds(),
                it.replacedBy(),
                it.person(),
                it.at(),
                null,
                kept);
    }
}
