package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.UUID;

/**
 * Lets the finance module correct or write off the price of a service delivered to a firm. Implemented by the firms module,
 * which owns the deliveries; the view {@code finance_charge} lists them.
 */
public interface ChargedServices {

    /** The table that keeps the earlier versions of a delivery. */
    String table();

    /** Locks the delivery until the transaction ends. */
    void lock(UUID delivery);

    /** Sets the price and reverses a write-off. */
    void correct(UUID delivery, BigDecimal amount, LocalDate payBy);

    void writeOff(UUID delivery);
}
