package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.council.rule.Outcome;

/**
 * Event: a body has decided a matter. Published in the closing transaction, before the process advances.
 *
 * @param remarks the reasons given with the ballots, in seat order
 * @param conditions empty unless the outcome carries conditions
 */
public record RoundClosed(
        UUID round, Item item, Outcome outcome, Instant at, List<Remark> remarks, List<Condition> conditions) {

    /** The written reasons, one to a line, each with its institution. */
    public String reasons() {
        return remarks.stream()
                .filter(it -> !it.grounds().isBlank())
                .map(it -> it.institution() + ": " + it.grounds())
                .collect(Collectors.joining("\n"));
    }
}
