package org.hito.organisation.sheet;

import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationFacts;
import org.jspecify.annotations.Nullable;

/**
 * The initiative that a list's organisations join, and what the user has stated once for all firms that lack it.
 *
 * @param constituted whether the firms of which it is not known are legally constituted
 */
public record EnrolmentChoice(
        UUID initiative, @Nullable ChainLink chainLink, boolean constituted, @Nullable String municipality) {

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
