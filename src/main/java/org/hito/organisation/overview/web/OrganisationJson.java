package org.hito.organisation.overview.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.FirmSize;
import org.jspecify.annotations.Nullable;

/**
 * An organisation in the REST API. Lists omit the fields after {@code municipality}.
 *
 * @param taxId formatted, with its check digit
 * @param initiatives those in which it participates and that the reader sees
 * @param commitments its commitments in those
 * @param primaryInitiative the primary initiative of a firm that is in two; null if it declared none, or the reader does not
 *     see it
 * @param similar other organisations with nearly the same name
 * @param mergedInto the organisation that it was merged into, or null
 */
@Schema(name = "ActorJson")
record OrganisationJson(
        UUID id,
        String name,
        @Nullable String taxId,
        @Nullable ActorKind kind,
        @Nullable FirmSize size,
        List<ChainLink> chainLinks,
        boolean anchor,
        @Nullable Boolean constituted,
        @Nullable String municipality,
        @Nullable List<Named> initiatives,
        @Nullable List<Committed> commitments,
        @Nullable Named primaryInitiative,
        @Nullable List<Named> similar,
        @Nullable UUID mergedInto) {

    record Named(UUID id, String name) {}

    record Committed(Named initiative, Commitment commitment) {}
}
