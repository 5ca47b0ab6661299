package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * Who sold what to whom.
 *
 * @param seller id of a firm at the encounter
 * @param buyer by name
 */
public record RecordDealForm(
        String seller, String buyer, String what, BigDecimal amount, String currency, LocalDate day) {}
