package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.platform.i18n.Amounts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Determines a delivery's price and due date: the service's current price, due after a default period unless another date is
 * agreed.
 */
@Component
class PriceTerms {

    static final String FIELD = "payBy";

    private static final int DAYS = 30;

    private final Amounts amounts;
    private final MessageSource messages;

    PriceTerms(Amounts amounts, MessageSource messages) {
        this.amounts = amounts;
        this.messages = messages;
    }

    /** Returns null for a free service. */
    static @Nullable Price of(ClusterService service, LocalDate day, @Nullable LocalDate agreed) {
        return service.price() == null || service.currency() == null
                ? null
                : new Price(service.price(), service.currency(), agreed == null ? day.plusDays(DAYS) : agreed);
    }

    /** Hides the due date field if all offered services are free. */
    static Map<String, String> hidden(List<ClusterService> offered) {
        return offered.stream().allMatch(ClusterService::free) ? Map.of(FIELD, "=true") : Map.of();
    }

    /** If the form offers a single service, shows in the help text what the firm will owe. */
    Map<String, String> help(List<ClusterService> offered) {
        Price price = offered.size() == 1 ? of(offered.get(0), LocalDate.EPOCH, null) : null;
        return price == null
                ? Map.of()
                : Map.of(
                        FIELD,
                        messages.getMessage(
                                "charge.terms",
                                new Object[] {amounts.of(price.amount(), price.currency()), DAYS},
                                LocaleContextHolder.getLocale()));
    }
}
