package org.hito.firms.service;

import java.util.UUID;
import org.hito.organisation.register.OrganisationProfileSource.Line;
import org.hito.organisation.register.ServiceHistory;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Gives the organisation module the services that firms have received. */
@Component
class ServiceHistoryAdapter implements ServiceHistory {

    private final Services services;

    ServiceHistoryAdapter(Services services) {
        this.services = services;
    }

    @Override
    public PageOf<Line> deliveries(UUID organisation, @Nullable String after) {
        PageOf<ServiceDelivery> page = services.deliveries(
                new Services.DeliveryFilter(null, null, organisation, null), after, PageLimit.DEFAULT);
        return new PageOf<>(page.items().stream().map(this::line).toList(), page.next());
    }

    @Override
    public String deliveriesQuery() {
        return "SELECT d.organisation, s.initiative FROM service_delivery d LEFT JOIN cluster_service s ON s.id = d.service";
    }

    @Override
    public String requestsQuery() {
        return "SELECT v.organisation, s.initiative FROM service_override v JOIN cluster_service s ON s.id = v.service";
    }

    private Line line(ServiceDelivery it) {
        return new Line(it.serviceName(), it.initiativeName(), null, "/services/" + it.service(), it.day());
    }
}
