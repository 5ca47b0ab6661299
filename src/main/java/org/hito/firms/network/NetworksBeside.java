package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.OpenAtEnd;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Beside the overview of an initiative stands how many networks its firms form; when it ends, somebody else accompanies them. */
@Component
@Order(2)
class NetworksBeside implements BesideOverview, OpenAtEnd {

    private final FirmNetworks networks;
    private final MessageSource messages;

    NetworksBeside(FirmNetworks networks, MessageSource messages) {
        this.networks = networks;
        this.messages = messages;
    }

    @Override
    public List<Line> beside(Initiative initiative) {
        return List.of(new Line(
                text("firm-network.title"),
                initiative.status() == InitiativeStatus.CLOSED
                        ? text("firm-network.had", networks.of(initiative.id()).size())
                        : text("firm-network.number", active(initiative.id()).count()),
                "/initiatives/" + initiative.id() + "/networks",
                false));
    }

    @Override
    public List<Open> openAtEnd(UUID initiative) {
        return active(initiative)
                .map(it -> Open.of(List.of(it.id()), text("firm-network.open", it.name())))
                .toList();
    }

    private Stream<FirmNetwork> active(UUID initiative) {
        return networks.of(initiative).stream().filter(it -> it.standing() == FirmNetwork.Standing.ACTIVE);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
