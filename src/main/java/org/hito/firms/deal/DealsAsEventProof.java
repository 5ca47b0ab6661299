package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.event.FirmEventProof;
import org.hito.firms.need.Need;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Lists the sales and agreed contacts recorded for a firm event, as evidence that the event took place. */
@Component
@Order(2)
class DealsAsEventProof implements FirmEventProof {
    private final DealTable table;
    private final MessageSource messages;

    DealsAsEventProof(DealTable table, MessageSource messages) {
        this.table = table;
        this.messages = messages;
    }

    @Override
    public List<String> of(UUID firmEventId) {
        return Stream.concat(
                        describe(
                                "encounter.proof.contacts",
                                table.contacts(firmEventId).stream().map(AgreedContact::firm)),
                        describe(
                                "encounter.proof.deals",
                                table.of(firmEventId).stream().map(Deal::seller)))
                .toList();
    }

    private Stream<String> describe(String key, Stream<Need.Firm> firms) {
        String names = firms.map(Need.Firm::name).distinct().collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(messages.getMessage(key, new Object[] {names}, LocaleContextHolder.getLocale()));
    }
}
