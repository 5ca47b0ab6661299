package org.hito.firms.directory;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A firm's entry in the initiative's business directory: what it offers and seeks, and its consent to be listed.
 *
 * @param at the time of the last change
 */
@Schema(name = "DirectoryListing")
public record Listing(
        UUID id,
        UUID initiative,
        UUID organisation,
        String firm,
        @Nullable String municipality,
        String offers,
        @Nullable String seeks,
        @Nullable String website,
        ListingAgreement agreement,
        LocalDate agreedOn,
        boolean withdrawn,
        Instant at) {

    /** How the firm agreed. */
    public enum ListingAgreement {
        IN_WRITING,
        VERBALLY,
        OWN_ACCOUNT
    }

    /** The part of a listing that other firms may read. */
    public record SharedListing(
            UUID organisation,
            String firm,
            @Nullable String municipality,
            String offers,
            @Nullable String seeks,
            @Nullable String website) {}

    SharedListing shared() {
        return new SharedListing(organisation, firm, municipality, offers, seeks, website);
    }

    /** The initial data of the edit forms. It omits the agreement, because each new text needs its own. */
    ObjectNode formData() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("offers", offers)
                .put("seeks", seeks)
                .put("website", website);
    }
}
