package org.hito.project.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a spending tells. */
public record RecordSpendingForm(
        BigDecimal amount,
        LocalDate spentOn,
        String concept,
        String payee,
        @Nullable String contractNumber,
        @Nullable String invoiceNumber,
        @Nullable String budgetLine,
        Destination purpose,
        @Nullable List<String> evidence,
        @Nullable String grounds) {

    /** What money of a project is spent for; support to a firm is asked so that it can be refused with its reason. */
    public enum Destination {
        GOODS_AND_SERVICES,
        STUDIES,
        EVENTS,
        SUPPORT_TO_FIRM
    }
}
