package org.hito.firms.service.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.firms.service.ServiceLine;
import org.hito.firms.service.ServiceOverride;
import org.hito.firms.service.Services;
import org.hito.organisation.register.Organisations;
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

/**
 * The REST endpoints for reading service deliveries and exception requests. A delivery is recorded with the form
 * {@code deliver-service}.
 */
@RestController
@RequestMapping("/api")
class DeliveryApi {

    private final Services services;
    private final Organisations organisations;

    DeliveryApi(Services services, Organisations organisations) {
        this.services = services;
        this.organisations = organisations;
    }

    /**
     * @param earlier the delivery that blocks it
     * @param item the council's matter
     * @param round the round that decided it
     * @param delivery the delivery that used the exception
     */
    record OverrideJson(
            UUID id,
            DeliveryJson.Named service,
            DeliveryJson.Named firm,
            UUID initiative,
            UUID earlier,
            UUID item,
            String grounds,
            ServiceOverride.Status status,
            Instant requestedAt,
            @Nullable UUID round,
            @Nullable Instant decidedAt,
            @Nullable UUID delivery) {

        static OverrideJson of(ServiceOverride it) {
            return new OverrideJson(
                    it.id(),
                    new DeliveryJson.Named(it.service(), it.serviceName()),
                    new DeliveryJson.Named(it.organisation(), it.firm()),
                    it.initiative(),
                    it.earlier(),
                    it.item(),
                    it.grounds(),
                    it.status(),
                    it.requestedAt(),
                    it.round(),
                    it.decidedAt(),
                    it.delivery());
        }
    }

    @Component
    static class View implements ApiView<ServiceOverride, OverrideJson> {

        @Override
        public OverrideJson view(ServiceOverride result) {
            return OverrideJson.of(result);
        }
    }

    @GetMapping("/service-deliveries")
    @Operation(summary = "List service deliveries, newest first")
    PageOf<DeliveryJson> deliveries(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String service,
            @RequestParam(required = false) @Nullable String firm,
            @RequestParam(defaultValue = "") String line,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        ServiceLine in = EnumParser.ofNullable(ServiceLine.values(), line);
        Optional<Ids.Filter> of = Ids.filter(initiative);
        Optional<Ids.Filter> what = Ids.filter(service);
        Optional<Ids.Filter> whom = Ids.filter(firm);
        int rows = PageLimit.of(limit);
        return of.isEmpty() || what.isEmpty() || whom.isEmpty()
                ? PageOf.empty()
                : services.deliveries(
                                new Services.DeliveryFilter(
                                        of.get().id(),
                                        what.get().id(),
                                        whom.get().id(),
                                        in),
                                after,
                                rows)
                        .map(DeliveryJson::of);
    }

    @GetMapping("/actors/{id}/deliveries")
    @Operation(summary = "List the services that a firm received, newest first")
    PageOf<DeliveryJson> ofFirm(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID firm = organisations.get(Ids.of(id, "problem.actor-not-found")).id();
        return services.deliveries(new Services.DeliveryFilter(null, null, firm, null), after, PageLimit.of(limit))
                .map(DeliveryJson::of);
    }

    @GetMapping("/service-deliveries/{id}")
    @Operation(summary = "Read a service delivery")
    DeliveryJson delivery(@PathVariable String id) {
        return DeliveryJson.of(services.delivery(Ids.of(id, "problem.delivery-not-found")));
    }

    @GetMapping("/service-overrides")
    @Operation(summary = "List requests to repeat a free service, newest first")
    PageOf<OverrideJson> overrides(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        Optional<Ids.Filter> of = Ids.filter(initiative);
        int rows = PageLimit.of(limit);
        return of.isEmpty()
                ? PageOf.empty()
                : services.overrides(of.get().id(), after, rows).map(OverrideJson::of);
    }

    @GetMapping("/service-overrides/{id}")
    @Operation(summary = "Read a request to repeat a free service")
    OverrideJson override(@PathVariable String id) {
        return OverrideJson.of(services.override(Ids.of(id, "problem.override-not-found")));
    }
}
