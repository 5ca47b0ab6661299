package org.hito.finance.accounting;

import io.swagger.v3.oas.annotations.Hidden;
import java.util.List;
import org.hito.spreadsheet.mapping.ImportField;

/**
 * The columns that an imported accounting spreadsheet can have. The headings that identify each are the texts
 * {@code AccountingField.<NAME>.also}.
 */
public enum AccountingField {
    DAY,
    TYPE,
    AMOUNT,
    INCOME,
    EXPENSE,
    DEBIT,
    CREDIT,
    CURRENCY,
    /** By name or by tax id. A file may have a column for each. */
    CONTRIBUTOR,
    PURPOSE,
    PROJECT,
    CONCEPT,
    PAYEE,
    /** The contributor of a receipt, or the payee of an expense. */
    THIRD_PARTY,
    /** Of the third party. It is that of the contributor in a file that names neither third parties nor payees. */
    TAX_ID,
    INVOICE,
    CONTRACT,
    BUDGET_LINE,
    CATEGORY,
    /** The action of the annual plan that an expense pays for. Rows are not compared by it, so no response has it or the fields below. */
    @Hidden
    ACTION,
    /** Of a project's expense in another currency. */
    @Hidden
    PESO_VALUE,
    @Hidden
    VOUCHER,
    /** The running balance. */
    @Hidden
    BALANCE,
    /** Yes or no, as is the next. */
    @Hidden
    VOID,
    @Hidden
    IN_KIND;

    static final List<AccountingField> AMOUNTS = List.of(AMOUNT, INCOME, EXPENSE, DEBIT, CREDIT);

    ImportField field() {
        return switch (this) {
            case DAY -> ImportField.of(this, ImportField.Type.DATE).asRequired();
            case AMOUNT, INCOME, EXPENSE, DEBIT, CREDIT, BALANCE, PESO_VALUE ->
                ImportField.of(this, ImportField.Type.NUMBER);
            case CONTRIBUTOR -> ImportField.of(this, ImportField.Type.TEXT).asRepeatable();
            default -> ImportField.of(this, ImportField.Type.TEXT);
        };
    }
}
