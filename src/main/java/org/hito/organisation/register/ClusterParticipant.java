package org.hito.organisation.register;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * An organisation that is listed as a participant of an initiative. Names that differ only in case, accents, spaces or
 * punctuation are the same participant.
 *
 * @param kind null until a form gives it
 */
@Schema(name = "ClusterActor")
public record ClusterParticipant(
        UUID id,
        String name,
        @Nullable ActorKind kind,
        @Nullable ChainLink chainLink,
        @Nullable FirmSize size,
        boolean anchor,
        @Nullable String municipality,
        @Nullable String contact,
        @Nullable String whyKey) {

    static ClusterParticipant first(UUID id, OrganisationFacts facts) {
        return new ClusterParticipant(id, facts.name().strip(), null, null, null, false, null, null, null).with(facts);
    }

    /** A copy updated with the data of a later form. */
    ClusterParticipant with(OrganisationFacts facts) {
        return new ClusterParticipant(
                id,
                name,
                later(facts.kind(), kind),
                later(facts.chainLink(), chainLink),
                later(facts.size(), size),
                Objects.requireNonNullElse(facts.anchor(), anchor),
                later(facts.municipality(), municipality),
                later(facts.contact(), contact),
                later(facts.whyKey(), whyKey));
    }

    /** A copy for readers outside the team. */
    public ClusterParticipant withoutContact() {
        return new ClusterParticipant(id, name, kind, chainLink, size, anchor, municipality, null, whyKey);
    }

    /** Normalises a name by ignoring case, accents, spaces and punctuation. */
    public static String normalised(String name) {
        return NameNormaliser.of(name);
    }

    private static <T> @Nullable T later(@Nullable T reported, @Nullable T known) {
        return reported == null ? known : reported;
    }
}
