package org.hito.finance;

/** The permanent names of this module's audit events. */
public final class FinanceAuditEvents {

    public static final String APPLICATION_AWARDED = "actor.application-awarded";
    public static final String APPLICATION_RECORDED = "actor.application-recorded";
    public static final String APPLICATION_REFUSED = "actor.application-refused";
    public static final String CHARGE_CORRECTED = "actor.charge-corrected";
    public static final String CHARGE_WRITTEN_OFF = "actor.charge-written-off";
    public static final String CLOSED_YEAR_CHANGED = "actor.closed-year-changed";
    public static final String CONTRIBUTION_AMENDED = "actor.contribution-amended";
    public static final String CONTRIBUTION_ANNULLED = "actor.contribution-annulled";
    public static final String CONTRIBUTION_CHANGED = "actor.contribution-changed";
    public static final String CONTRIBUTION_CORRECTED = "actor.contribution-corrected";
    public static final String CONTRIBUTION_DROPPED = "actor.contribution-dropped";
    public static final String CONTRIBUTION_RECEIVED = "actor.contribution-received";
    public static final String CONTRIBUTION_RECORDED = "actor.contribution-recorded";
    public static final String CONTRIBUTION_REFUNDED = "actor.contribution-refunded";
    public static final String CONTRIBUTION_REMOVED = "actor.contribution-removed";
    public static final String CONTRIBUTION_WITHDRAWN = "actor.contribution-withdrawn";
    public static final String CONTRIBUTION_WRITE_OFF_ANNULLED = "actor.contribution-write-off-annulled";
    public static final String CONTRIBUTION_WRITTEN_OFF = "actor.contribution-written-off";
    public static final String EXPENSE_ASSIGNED = "actor.expense-assigned";
    public static final String EXPENSE_BEFORE_RELEASE = "actor.expense-before-release";
    public static final String EXPENSE_VALUED = "actor.expense-valued";
    public static final String FINANCIAL_YEAR_CLOSED = "actor.financial-year-closed";
    public static final String FINANCIAL_YEAR_REOPENED = "actor.financial-year-reopened";
    public static final String LATE_ENTRY_RECORDED = "actor.late-entry-recorded";
    public static final String PAYMENT_PROMISED = "actor.payment-promised";
    public static final String RESOURCES_NEEDED = "actor.resources-needed";
    public static final String SERVICE_PAID = "actor.service-paid";
    public static final String STATEMENT_ANNULLED = "actor.statement-annulled";
    public static final String STATEMENT_ISSUED = "actor.statement-issued";

    private FinanceAuditEvents() {}
}
