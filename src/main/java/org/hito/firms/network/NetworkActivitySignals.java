package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.EngagementSignal;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.hito.firms.leaving.EngagementSignalSource;
import org.springframework.stereotype.Component;

/** Supplies the activity of firm networks as input for estimating which firms may leave: taking part counts as a benefit. */
@Component
class NetworkActivitySignals implements EngagementSignalSource {

    private final FirmNetworks networks;

    NetworkActivitySignals(FirmNetworks networks) {
        this.networks = networks;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        return networks.of(initiative).stream()
                .flatMap(it -> it.events().stream())
                .flatMap(it -> it.firms().stream().map(firm -> new EngagementSignal(firm.id(), Kind.GOT, it.day())))
                .toList();
    }
}
