package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.rule.Outcome;

/**
 * Event: a body has decided a matter. Published in the closing transaction, before the process advances.
 *
 * @param remarks the reasons given with the ballots. The side that won is first, and the others are labelled
 * @param reasons the same as one text, one to a line with its institution
 * @param conditions empty unless the outcome carries conditions
 */
public record RoundClosed(
        UUID round,
        Item item,
        Outcome outcome,
        Instant at,
        List<Remark> remarks,
        String reasons,
        List<Condition> conditions) {}
