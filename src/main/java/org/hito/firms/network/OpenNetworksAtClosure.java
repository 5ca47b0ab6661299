package org.hito.firms.network;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists an initiative's active networks of firms, so that the user who closes the initiative can decide what happens to
 * each.
 */
@Component
@Order(2)
class OpenNetworksAtClosure implements OpenItemsAtClosure {

    private final FirmNetworks networks;
    private final MessageSource messages;

    OpenNetworksAtClosure(FirmNetworks networks, MessageSource messages) {
        this.networks = networks;
        this.messages = messages;
    }

    @Override
    public List<OpenItem> openItems(UUID initiative) {
        return active(initiative)
                .map(it -> OpenItem.of(List.of(it.id()), text("firm-network.open", it.name())))
                .toList();
    }

    private Stream<FirmNetwork> active(UUID initiative) {
        return networks.of(initiative).stream().filter(it -> it.standing() == FirmNetwork.Standing.ACTIVE);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
