package org.hito.firms.market;

import java.util.List;
import java.util.UUID;
import org.hito.firms.service.Services;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Component
@Order(1)
class ServiceExportSupport implements ExportSupportSource {

    private final Services services;

    ServiceExportSupport(Services services) {
        this.services = services;
    }

    @Override
    public String kind() {
        return "SERVICE";
    }

    @Override
    public List<SupportOption> of(UUID initiative) {
        return PageOf.all(after -> services.page(new Services.Filter(initiative, null, null), after, PageLimit.MAX))
                .map(it -> new SupportOption(it.id(), it.name()))
                .toList();
    }
}
