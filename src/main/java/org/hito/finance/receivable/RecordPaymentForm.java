package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data for recording a firm's payment. */
record RecordPaymentForm(
        LocalDate day,
        BigDecimal amount,
        List<String> evidence,
        @Nullable String grounds) {}
