package org.hito.firms.market;

import java.util.List;
import java.util.UUID;
import org.hito.firms.event.FirmEvents;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Component
@Order(3)
class FirmEventExportSupport implements ExportSupportSource {

    private final FirmEvents firmEvents;

    FirmEventExportSupport(FirmEvents firmEvents) {
        this.firmEvents = firmEvents;
    }

    @Override
    public String kind() {
        return "ENCOUNTER";
    }

    @Override
    public List<SupportOption> of(UUID initiative) {
        return firmEvents.of(initiative).stream()
                .map(it -> new SupportOption(it.id(), it.name()))
                .toList();
    }
}
