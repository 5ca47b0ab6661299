package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;

/** The deliveries of services that have a price. The view {@code finance_charge} lists them, and the firms module changes them. */
public interface ChargedServices {

    /** The table that keeps the earlier versions of a delivery. */
    String table();

    /** Locks the delivery until the transaction ends. */
    void lock(UUID delivery);

    /** Sets the price and reverses a write-off. */
    void correct(UUID delivery, BigDecimal amount, LocalDate payBy);

    void writeOff(UUID delivery);
}
