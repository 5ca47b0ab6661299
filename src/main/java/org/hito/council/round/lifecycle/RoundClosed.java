package org.hito.council.round.lifecycle;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.council.round.Condition;
import org.hito.council.round.Remark;
import org.hito.council.rule.Outcome;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Event: a body has decided a matter. Published in the closing transaction, before the process advances.
 *
 * @param remarks the reasons given with the ballots, in seat order
 * @param conditions empty unless the outcome carries conditions
 */
public record RoundClosed(
        UUID round,
        UUID item,
        ItemKind kind,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        Outcome outcome,
        Instant at,
        List<Remark> remarks,
        List<Condition> conditions) {}
