package org.hito.finance.accounting;

/**
 * The categories of a project's shared expense (one that no single contribution pays): the options of the form field
 * {@code purpose}.
 */
enum ExpenseCategory {
    GOODS_AND_SERVICES,
    STUDIES,
    EVENTS,
    SUPPORT_TO_FIRM
}
