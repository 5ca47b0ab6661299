package org.hito.firms.service;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Enforces that a firm gets a free service in one category, such as training, only once within a time window, across
 * all initiatives. The window's length is a setting.
 */
@Component
public class FreeServiceLimit {

    private final FreeServiceWindowMonths months;
    private final DeliveryTable deliveries;
    private final ServiceOverrideTable overrides;
    private final DateFormatter dateFormatter;

    FreeServiceLimit(
            FreeServiceWindowMonths months,
            DeliveryTable deliveries,
            ServiceOverrideTable overrides,
            DateFormatter dateFormatter) {
        this.months = months;
        this.deliveries = deliveries;
        this.overrides = overrides;
        this.dateFormatter = dateFormatter;
    }

    public int months() {
        return (int) months.number();
    }

    /** Returns the delivery that blocks another free one on this date. */
    Optional<ServiceDelivery> blockingDelivery(UUID firm, ServiceLine line, LocalDate day) {
        return blockingDelivery(firm, line, day, null);
    }

    private Optional<ServiceDelivery> blockingDelivery(
            UUID firm, ServiceLine line, LocalDate day, @Nullable UUID corrected) {
        return deliveries.free(firm, line, day.minusMonths(months()), day.plusMonths(months()), corrected);
    }

    /**
     * The council's exception that a free delivery uses, or null if it needs none. The caller holds the lock of the firm.
     *
     * @param corrected the delivery itself, if it is stored already
     * @throws ServiceAlreadyGiven if it needs an exception and there is none
     */
    @Nullable
    UUID exceptionFor(UUID service, ServiceLine line, UUID firm, LocalDate day, @Nullable UUID corrected) {
        return blockingDelivery(firm, line, day, corrected)
                .map(earlier -> overrides
                        .usable(service, firm)
                        .map(ServiceOverride::id)
                        .orElseThrow(
                                () -> new ServiceAlreadyGiven(earlier, dateFormatter.day(earlier.day()), months())))
                .orElse(null);
    }

    /** Returns the firms that received a free service of the line within the window. */
    List<UUID> served(ServiceLine line, LocalDate day) {
        return deliveries.firms(line, day.minusMonths(months()), day.plusMonths(months()));
    }
}
