package org.hito.firms.interaction;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.audit.record.Audited;
import org.hito.register.Listed;

/** A visit or a call to a firm. */
public record Interaction(
        @Audited("interaction") UUID id,
        UUID initiative,

        @Audited(value = "organisation", as = Audited.Content.ORGANISATION)
        UUID organisation,

        @Audited("interactionSubject") @Listed(value = "title", title = true)
        String subject,

        @Listed("firm") String firm,
        @Audited("interactionKind") @Listed("kind") InteractionKind kind,
        @Audited("day") @Listed("date") LocalDate day,
        @Listed("person") String personName,
        @Audited("notes") @Listed("notes") String notes) {

    String firmPage() {
        return "/actors/" + organisation;
    }
}
