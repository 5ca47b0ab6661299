package org.hito.organisation.register;

import org.jspecify.annotations.Nullable;

/**
 * The data that a form gives about an organisation. A null value leaves the register unchanged.
 *
 * @param anchor whether it is an anchor firm, a large firm that helps small ones grow
 */
public record OrganisationFacts(
        String name,
        @Nullable ActorKind kind,
        @Nullable ChainLink chainLink,
        @Nullable FirmSize size,
        @Nullable Boolean anchor,
        @Nullable String municipality,
        @Nullable String contact,
        @Nullable String whyKey,
        @Nullable Boolean constituted) {

    /** A copy with another name. */
    OrganisationFacts withName(String other) {
        return new OrganisationFacts(other, kind, chainLink, size, anchor, municipality, contact, whyKey, constituted);
    }

    /** Reads a checkbox. An unticked box means unknown, so that a later form can still supply the answer. */
    public static @Nullable Boolean ticked(@Nullable Boolean box) {
        return Boolean.TRUE.equals(box) ? box : null;
    }

    /** An organisation of which only its name, and perhaps its kind, is known. */
    public static OrganisationFacts named(String name, @Nullable ActorKind kind) {
        return new OrganisationFacts(name, kind, null, null, null, null, null, null, null);
    }
}
