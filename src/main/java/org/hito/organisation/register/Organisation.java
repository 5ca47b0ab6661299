package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;
import org.hito.platform.colombia.TaxId;
import org.jspecify.annotations.Nullable;

/**
 * An organisation in the community's directory. Unknown values are null.
 *
 * @param chainLinks a firm's places in the value chain
 * @param anchor whether it is an anchor firm, a large firm that helps small ones grow
 * @param constituted whether it is legally constituted, which a firm must be to participate
 */
public record Organisation(
        UUID id,
        String name,
        @Nullable TaxId taxId,
        @Nullable ActorKind kind,
        @Nullable FirmSize size,
        List<ChainLink> chainLinks,
        boolean anchor,
        @Nullable Boolean constituted,
        @Nullable String municipality) {

    /** A new organisation of which only the name is known. */
    static Organisation named(String name) {
        return new Organisation(UUID.randomUUID(), name.strip(), null, null, null, List.of(), false, null, null);
    }

    /** Fills in unknown values from an initiative's form. Known values are not overwritten. */
    public Organisation completedWith(OrganisationFacts facts) {
        return new Organisation(
                id,
                name,
                taxId,
                known(kind, facts.kind()),
                known(size, facts.size()),
                chainLinks.isEmpty() && facts.chainLink() != null ? List.of(facts.chainLink()) : chainLinks,
                anchor || Boolean.TRUE.equals(facts.anchor()),
                known(constituted, facts.constituted()),
                known(municipality, facts.municipality()));
    }

    Organisation withTaxId(TaxId number) {
        return new Organisation(id, name, number, kind, size, chainLinks, anchor, constituted, municipality);
    }

    Organisation withName(String other) {
        return new Organisation(id, other, taxId, kind, size, chainLinks, anchor, constituted, municipality);
    }

    private static <T> @Nullable T known(@Nullable T known, @Nullable T reported) {
        return known == null ? reported : known;
    }
}
