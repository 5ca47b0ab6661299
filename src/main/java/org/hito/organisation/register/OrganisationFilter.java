package org.hito.organisation.register;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The search criteria for organisations.
 *
 * @param text words of the name, or the beginning of the tax id; empty for all
 * @param municipality matched ignoring case; empty for all
 * @param initiative in which they participate
 * @param taxId the whole tax id in any spelling; null for all
 */
public record OrganisationFilter(
        String text,
        @Nullable ActorKind kind,
        @Nullable FirmSize size,
        String municipality,
        @Nullable UUID initiative,
        @Nullable String taxId) {

    /** For a search by words within one kind, or within all. */
    public OrganisationFilter(String text, @Nullable ActorKind kind) {
        this(text, kind, null, "", null, null);
    }
}
