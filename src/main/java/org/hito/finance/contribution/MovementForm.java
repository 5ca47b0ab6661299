package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The form data for recording a receipt or an expense. */
record MovementForm(
        LocalDate day,
        BigDecimal amount,
        @Nullable BigDecimal pesoValue,
        String concept,
        @Nullable String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        @Nullable List<String> evidence,
        @Nullable String grounds) {

    FundedProjects.Expense counted(UUID id) {
        return new FundedProjects.Expense(id, concept, day, pesoValue == null ? amount : pesoValue);
    }
}
