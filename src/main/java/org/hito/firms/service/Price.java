package org.hito.firms.service;

import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * The amount that a firm must pay for a delivered service.
 *
 * @param payBy the due date
 */
public record Price(BigDecimal amount, String currency, LocalDate payBy) {}
