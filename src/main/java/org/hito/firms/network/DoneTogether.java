package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.FirmEvent;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.firms.leaving.FirmEvents;
import org.springframework.stereotype.Component;

/** Supplies engagement signals from networks: taking part in a network's activity counts as a benefit. */
@Component
class DoneTogether implements FirmEvents {

    private final FirmNetworks networks;

    DoneTogether(FirmNetworks networks) {
        this.networks = networks;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        return networks.of(initiative).stream()
                .flatMap(it -> it.events().stream())
                .flatMap(it -> it.firms().stream().map(firm -> new FirmEvent(firm.id(), Kind.GOT, it.day())))
                .toList();
    }
}
