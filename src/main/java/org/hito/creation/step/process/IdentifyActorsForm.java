package org.hito.creation.step.process;

import java.util.List;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.jspecify.annotations.Nullable;

/** The form that lists the organisations that should take part in the initiative. */
record IdentifyActorsForm(List<Row> actors, @Nullable String missingActors) {

    record Row(
            String name,
            ActorKind kind,
            @Nullable ChainLink chainLink,
            @Nullable FirmSize size,
            @Nullable Boolean anchor,
            @Nullable String municipality,
            @Nullable String whyKey,
            @Nullable Boolean constituted) {}
}
