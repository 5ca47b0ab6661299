package org.hito.project.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The form data of a project expense. */
record RecordSpendingForm(
        BigDecimal amount,
        LocalDate spentOn,
        String concept,
        String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        @Nullable UUID action,
        Destination purpose,
        @Nullable List<String> evidence,
        @Nullable String grounds) {

    /** The purpose of a project expense. Support to a firm is offered only so that it can be rejected with an explanation. */
    public enum Destination {
        GOODS_AND_SERVICES,
        STUDIES,
        EVENTS,
        SUPPORT_TO_FIRM
    }
}
