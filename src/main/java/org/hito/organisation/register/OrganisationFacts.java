package org.hito.organisation.register;

import java.util.stream.Stream;
import org.hito.platform.colombia.Municipalities;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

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

    public OrganisationFacts {
        municipality = municipality == null ? null : Municipalities.name(municipality);
    }

    /**
     * Reads a row of a form's list, which may be unfinished.
     *
     * @param kind that of all rows, if the list does not ask for it
     */
    public static OrganisationFacts read(String name, JsonNode row, @Nullable ActorKind kind) {
        return new OrganisationFacts(
                name,
                kind == null ? constant(ActorKind.values(), row.path("kind")) : kind,
                constant(ChainLink.values(), row.path("chainLink")),
                constant(FirmSize.values(), row.path("size")),
                row.path("anchor").isBoolean() ? row.path("anchor").booleanValue() : null,
                text(row.path("municipality")),
                null,
                text(row.path("whyKey")),
                ticked(row.path("constituted").asBoolean(false)));
    }

    private static <E extends Enum<E>> @Nullable E constant(E[] constants, JsonNode cell) {
        return Stream.of(constants)
                .filter(it -> it.name().equals(text(cell)))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String text(JsonNode cell) {
        return cell.isString() && !cell.stringValue().isBlank()
                ? cell.stringValue().strip()
                : null;
    }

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
