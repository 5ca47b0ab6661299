package org.hito.firms.service;

import java.util.List;
import java.util.Optional;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Shows a firm's signed-in user the services that the firm has received. Other users see them in a paged list on the
 * firm's page instead.
 */
@Component
@Order(1)
class ServicesOfFirm implements OrganisationProfileSource {

    private final DeliveryTable deliveries;
    private final MessageSource messages;

    ServicesOfFirm(DeliveryTable deliveries, MessageSource messages) {
        this.deliveries = deliveries;
        this.messages = messages;
    }

    @Override
    public Optional<Section> selfServiceSection(Organisation organisation) {
        List<ServiceDelivery> got = deliveries.ofFirm(organisation.id());
        return got.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section(
                        Topic.GOT,
                        text("delivery.received"),
                        null,
                        got.stream().map(this::line).toList(),
                        List.of(new Figure(String.valueOf(got.size()), text("delivery.got.number", got.size())))));
    }

    private Line line(ServiceDelivery it) {
        return new Line(it.serviceName(), it.initiativeName(), null, null, it.day());
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
