package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.Encounters;
import org.springframework.stereotype.Component;

/** What came of encounters, for whoever sees them. */
@Component
public class Deals {

    private final DealTable table;
    private final Encounters encounters;

    Deals(DealTable table, Encounters encounters) {
        this.table = table;
        this.encounters = encounters;
    }

    /** Newest first. */
    public List<Deal> of(UUID encounter) {
        return table.of(encounters.get(encounter).id());
    }

    /** In the order in which they were told. */
    public List<AgreedContact> contacts(UUID encounter) {
        return table.contacts(encounters.get(encounter).id());
    }

    /** What a firm sold at encounters of initiatives whose work the acting person sees. */
    public List<Deal> ofSeller(UUID firm) {
        return allOfSeller(firm).stream()
                .filter(it -> encounters.sees(encounters.known(it.encounter()).initiative()))
                .toList();
    }

    /** The same at all encounters, for the firm itself. */
    List<Deal> allOfSeller(UUID firm) {
        return table.ofSeller(firm);
    }
}
