package org.hito.finance.accounting;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.UUID;
import org.hito.platform.ApiWarning;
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
 * @param batch the id with which the import is annulled; absent if nothing was recorded
 */
public record AccountingReport(
        UUID id,
        String digest,
        int added,
        List<ReportedRow> rows,
        List<LedgerSide> missing,
        List<ImportWarning> warnings,
        @JsonProperty("import") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID batch) {

    public enum RowOutcome {
        NEW,
        RECORDED,
        DIFFERENT,
        REFUSED,
        INVALID
    }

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
            List<ApiWarning> doubts) {}

    public List<ReportedRow> with(RowOutcome outcome) {
        return rows.stream().filter(it -> it.outcome() == outcome).toList();
    }

    /** Whether nothing is left to look at once the new rows are recorded. */
    boolean reconciled() {
        return missing.isEmpty()
                && rows.stream().allMatch(it -> it.outcome() == RowOutcome.NEW || it.outcome() == RowOutcome.RECORDED);
    }
}
