package org.hito.finance.accounting;

/** The options of the field {@code purpose} in the form of a project's shared expense. */
enum ExpenseCategory {
    GOODS_AND_SERVICES,
    STUDIES,
    EVENTS,
    SUPPORT_TO_FIRM
}
