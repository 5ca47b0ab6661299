package org.hito.firms.service;

import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * What a firm is to pay for a service that it was given.
 *
 * @param payBy last day for it
 */
public record Price(BigDecimal amount, String currency, LocalDate payBy) {}
