package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;

record CorrectChargeForm(BigDecimal amount, LocalDate payBy, String grounds) {}
