package org.hito.firms.service.web;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.firms.service.Charging;
import org.hito.firms.service.Price;
import org.hito.firms.service.ServiceDelivery;
import org.hito.firms.service.ServiceLine;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * A service delivery in the REST API.
 *
 * @param charging whether the service was free or charged on that day
 * @param override the id of the council's exception that allowed the repetition
 * @param price what the firm must pay; {@code /api/charges/{id}} with the delivery's id shows what it paid
 */
record DeliveryJson(
        UUID id,
        Named service,
        Named firm,
        UUID initiative,
        String initiativeName,
        ServiceLine line,
        Charging charging,
        LocalDate day,
        String notes,
        List<String> evidence,
        @Nullable UUID override,
        @Nullable Price price) {

    record Named(UUID id, String name) {}

    static DeliveryJson of(ServiceDelivery it) {
        return new DeliveryJson(
                it.id(),
                new Named(it.service(), it.serviceName()),
                new Named(it.organisation(), it.firm()),
                it.initiative(),
                it.initiativeName(),
                it.line(),
                it.free() ? Charging.FREE : Charging.CHARGED,
                it.day(),
                it.notes(),
                it.evidence(),
                it.override(),
                it.price());
    }

    @Component
    static class View implements ApiView<ServiceDelivery, DeliveryJson> {

        @Override
        public DeliveryJson view(ServiceDelivery result) {
            return of(result);
        }
    }
}
