package org.hito.project.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data of an expense, including the contribution or project that pays for it.
 *
 * @param purpose null unless the source is a project
 */
record RecordInitiativeExpenseForm(
        String source,
        BigDecimal amount,
        @Nullable BigDecimal pesoValue,
        LocalDate day,
        String concept,
        String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        RecordSpendingForm.@Nullable Destination purpose,
        @Nullable List<String> evidence,
        @Nullable String grounds) {}
