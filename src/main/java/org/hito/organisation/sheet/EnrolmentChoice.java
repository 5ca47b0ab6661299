package org.hito.organisation.sheet;

import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFacts;
import org.jspecify.annotations.Nullable;

/**
 * The initiative that the organisations of an imported spreadsheet join, and default values for the firms that lack them.
 *
 * @param constituted whether the firms of which it is not known are legally constituted
 */
public record EnrolmentChoice(
        UUID initiative,
        @Nullable ChainLink chainLink,
        boolean constituted,
        @Nullable String municipality) {

    /** No known value is replaced. */
    Organisation complete(Organisation it) {
        return it.kind() != ActorKind.FIRM
                ? it
                : it.completedWith(new OrganisationFacts(
                        it.name(),
                        null,
                        chainLink,
                        null,
                        null,
                        municipality,
                        null,
                        null,
                        OrganisationFacts.ticked(constituted)));
    }
}
