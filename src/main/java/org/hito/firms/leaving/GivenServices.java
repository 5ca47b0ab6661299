package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.firms.service.Services;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.springframework.stereotype.Component;

/** Services that firms were given. */
@Component
class GivenServices implements FirmEvents {

    private final Services services;

    GivenServices(Services services) {
        this.services = services;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        return PageOf.all(after ->
                        services.deliveries(new Services.Given(initiative, null, null, null), after, PageLimit.MAX))
                .map(it -> new FirmEvent(it.organisation(), Kind.GOT, it.day()))
                .toList();
    }
}
