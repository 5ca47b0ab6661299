package org.hito.organisation.register;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.colombia.TaxId;
import org.jspecify.annotations.Nullable;

/** The form that registers an organisation. */
public record RegisterActorForm(
        String name,
        @Nullable String taxId,
        ActorKind kind,
        @Nullable FirmSize size,
        @Nullable List<ChainLink> chainLinks,
        @Nullable Boolean anchor,
        @Nullable Boolean constituted,
        @Nullable String municipality) {

    /** Builds the organisation. Values that the form omits are null. */
    public Organisation organisation(UUID id) {
        return new Organisation(
                id,
                name.strip(),
                taxId == null ? null : TaxId.read(taxId).map(TaxId.Typed::taxId).orElse(null),
                kind,
                size,
                Objects.requireNonNullElse(chainLinks, List.of()),
                Boolean.TRUE.equals(anchor),
                constituted,
                municipality == null ? null : Municipalities.name(municipality.strip()));
    }
}
