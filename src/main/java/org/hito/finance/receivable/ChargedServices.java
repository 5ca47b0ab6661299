package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;

/** The deliveries of services that have a price. The firms module owns them and implements this interface. */
public interface ChargedServices {

    /**
     * SQL to embed in another statement. It selects {@code id, service, service_name, initiative, organisation, day, amount, currency,
     * pay_by} and {@code written_off} for each such delivery.
     */
    String query();

    /** The table that keeps the earlier versions of a delivery. */
    String table();

    /** Locks the delivery until the transaction ends. */
    void lock(UUID delivery);

    /** Sets the price and reverses a write-off. */
    void correct(UUID delivery, BigDecimal amount, LocalDate payBy);

    void writeOff(UUID delivery);
}
