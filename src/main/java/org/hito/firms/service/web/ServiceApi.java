package org.hito.firms.service.web;

import io.swagger.v3.oas.annotations.Operation;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.firms.service.Charging;
import org.hito.firms.service.ClusterService;
import org.hito.firms.service.ServiceLine;
import org.hito.firms.service.Services;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading the catalogue of services. A service is added with the form {@code register-service}. */
@RestController
@RequestMapping("/api/services")
class ServiceApi {

    private static final String NOT_FOUND = "problem.service-not-found";

    private final Services services;

    ServiceApi(Services services) {
        this.services = services;
    }

    /**
     * @param initiative the initiative that offers it
     * @param price null if it is free, like the currency
     * @param offered false once it is retired
     * @param deliveries how often it was delivered
     */
    record ServiceJson(
            UUID id,
            String name,
            UUID initiative,
            String initiativeName,
            ServiceLine line,
            Charging charging,
            @Nullable BigDecimal price,
            @Nullable String currency,
            String description,
            boolean offered,
            int deliveries) {

        static ServiceJson of(ClusterService it) {
            return new ServiceJson(
                    it.id(),
                    it.name(),
                    it.initiative(),
                    it.initiativeName(),
                    it.line(),
                    it.charging(),
                    it.price(),
                    it.currency(),
                    it.description(),
                    it.offered(),
                    it.deliveries());
        }
    }

    @Component
    static class View implements ApiView<ClusterService, ServiceJson> {

        @Override
        public ServiceJson view(ClusterService result) {
            return ServiceJson.of(result);
        }
    }

    @GetMapping
    @Operation(summary = "List the service catalogue by name")
    PageOf<ServiceJson> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(defaultValue = "") String line,
            @RequestParam(defaultValue = "") String charging,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        ServiceLine in = EnumParser.ofNullable(ServiceLine.values(), line);
        Charging at = EnumParser.ofNullable(Charging.values(), charging);
        Optional<Ids.Filter> of = Ids.filter(initiative);
        int rows = PageLimit.of(limit);
        return of.isEmpty()
                ? PageOf.empty()
                : services.page(new Services.Filter(of.get().id(), in, at), after, rows)
                        .map(ServiceJson::of);
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a service")
    ServiceJson service(@PathVariable String id) {
        return ServiceJson.of(services.get(Ids.of(id, NOT_FOUND)));
    }
}
