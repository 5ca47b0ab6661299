package org.hito.finance.accounting;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.problem.ApiWarning;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing an uploaded accounting spreadsheet with an initiative's ledger: what importing it would do,
 * or what it has done.
 *
 * @param id of the upload
 * @param digest a hash of the new rows and their warnings
 * @param added the number of entries that were recorded; 0 in a preview
 * @param rows in the order of the file
 * @param missing the entries that the file lacks, within its dates and of the kinds that it contains
 * @param totals the pesos of each group of rows: the outcomes, and {@code LEFT_OUT}
 * @param otherCurrencies the same for each other currency of the file
 * @param checks how the rows compare with the file's balances and totals, and with the accountant's
 * @param batch the id with which the import is annulled; absent if nothing was recorded
 */
public record AccountingReport(
        UUID id,
        String digest,
        int added,
        List<ReportedRow> rows,
        List<LedgerSide> missing,
        List<ImportWarning> warnings,
        Map<String, CashTotal> totals,
        Map<String, Map<String, CashTotal>> otherCurrencies,
        List<LeftOutRow> leftOut,
        List<BalanceCheck> checks,

        @JsonProperty("import") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        UUID batch) {

    public enum RowOutcome {
        NEW,
        RECORDED,
        DIFFERENT,
        REFUSED,
        INVALID
    }

    /**
     * @param text its cells
     * @param code such as {@code TOTAL}, {@code VOID}, {@code NOT_CHOSEN}, {@code BY_HAND} or {@code ANNULLED}; more may be added
     */
    public record LeftOutRow(
            int row, String text, BigDecimal received, BigDecimal spent, String currency, String code, String reason) {}

    /** @param row where the figures part, or null */
    public record BalanceCheck(boolean agrees, @Nullable Integer row, String text) {}

    /** An entry of the ledger. */
    public record LedgerSide(UUID id, EntryValues values) {}

    /**
     * @param values null if the row is invalid
     * @param entry the entry that the row matches, or null
     * @param differences the fields in which that entry differs
     * @param problem why the row is invalid or refused, or null
     */
    public record ReportedRow(
            int row,
            RowOutcome outcome,
            @Nullable EntryValues values,
            @Nullable LedgerSide entry,
            List<AccountingField> differences,
            @Nullable String problem,
            List<ApiWarning> doubts,
            String voucher,
            String action) {

        static ReportedRow invalid(int row, String problem) {
            return new ReportedRow(row, RowOutcome.INVALID, null, null, List.of(), problem, List.of(), "", "");
        }

        static ReportedRow unconfirmed(int row, ApiWarning doubt) {
            return new ReportedRow(
                    row, RowOutcome.INVALID, null, null, List.of(), doubt.text(), List.of(doubt), "", "");
        }

        static ReportedRow unmatched(AccountingRow row, @Nullable String refusal, List<ApiWarning> doubts) {
            return new ReportedRow(
                    row.number(),
                    refusal == null ? RowOutcome.NEW : RowOutcome.REFUSED,
                    row.values(),
                    null,
                    List.of(),
                    refusal,
                    doubts,
                    row.origin().voucher(),
                    row.action());
        }
    }

    public List<ReportedRow> with(RowOutcome outcome) {
        return rows.stream().filter(it -> it.outcome() == outcome).toList();
    }

    /** Whether nothing is left to look at once the new rows are recorded. */
    boolean reconciled() {
        return missing.isEmpty() && allRowsRecorded();
    }

    boolean allRowsRecorded() {
        return rows.stream().allMatch(it -> it.outcome() == RowOutcome.NEW || it.outcome() == RowOutcome.RECORDED);
    }
}
