package org.hito.firms.service;

import java.math.BigDecimal;
import java.time.LocalDate;

record CorrectChargeForm(BigDecimal amount, LocalDate payBy, String grounds) {}
