package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * The form data for recording a sale.
 *
 * @param seller the id of a firm at the event
 * @param buyer the buyer's name
 */
record RecordDealForm(String seller, String buyer, String what, BigDecimal amount, String currency, LocalDate day) {}
