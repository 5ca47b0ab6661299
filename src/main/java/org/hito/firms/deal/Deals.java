package org.hito.firms.deal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.event.FirmEvents;
import org.hito.initiative.InitiativeAccess;
import org.springframework.stereotype.Component;

/** Reads the deals and agreed contacts that the current user may see. */
@Component
public class Deals {

    private final DealTable table;
    private final FirmEvents firmEvents;
    private final InitiativeAccess access;

    Deals(DealTable table, FirmEvents firmEvents, InitiativeAccess access) {
        this.table = table;
        this.firmEvents = firmEvents;
        this.access = access;
    }

    /** Newest first. */
    public List<Deal> of(UUID firmEventId) {
        return table.of(firmEvents.get(firmEventId).id());
    }

    /** With and without an event, newest first. */
    public List<Deal> ofInitiative(UUID initiative) {
        access.requireWorkAccess(initiative);
        return table.ofInitiative(initiative);
    }

    /** The sum for each currency. */
    public static Map<String, BigDecimal> totals(List<Deal> deals) {
        return deals.stream().collect(Collectors.toMap(Deal::currency, Deal::amount, BigDecimal::add, TreeMap::new));
    }

    /** In the order in which they were recorded. */
    public List<AgreedContact> contacts(UUID firmEventId) {
        return table.contacts(firmEvents.get(firmEventId).id());
    }

    /** Returns a firm's sales in the initiatives whose work the current user may see. */
    public List<Deal> ofSeller(UUID firm) {
        return allOfSeller(firm).stream()
                .filter(it -> firmEvents.sees(it.initiative()))
                .toList();
    }

    /** Returns the sales in all initiatives, for the firm's own view. */
    List<Deal> allOfSeller(UUID firm) {
        return table.ofSeller(firm);
    }
}
