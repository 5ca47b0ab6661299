package org.hito.onboarding.past;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.annulment.batch.ImportItem;
import org.hito.initiative.Initiative;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.sql.Savepoints;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.value.VoidMark;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * The state of one import of historical data from a workbook: the target initiative, the sheets, and the records created so
 * far.
 */
public final class HistoricalDataImportRun {

    /** Rows of one sheet. Each is recorded by itself, in the preview too. */
    public static final int MAX_ROWS = 2_000;

    /** The services that every run shares. */
    @Component
    record Services(Savepoints savepoints, DateFormatter moments, MessageSource texts) {}

    private final Initiative initiative;
    private final LocalDate arrivedOn;
    private final List<MappedSheet> sheets;
    private final HistoricalDataProblems findings;
    private final ImportProgress.Task progress;
    private final Services services;
    private final List<ImportItem> items = new ArrayList<>();
    private final List<String> decisions = new ArrayList<>();
    private final RowDecisions rowDecisions;

    HistoricalDataImportRun(
            Initiative initiative,
            LocalDate arrivedOn,
            List<MappedSheet> sheets,
            HistoricalDataProblems findings,
            ImportProgress.Task progress,
            Services services,
            RowDecisions rowDecisions) {
        this.initiative = initiative;
        this.arrivedOn = arrivedOn;
        this.sheets = sheets;
        this.findings = findings;
        this.progress = progress;
        this.services = services;
        this.rowDecisions = rowDecisions;
    }

    /** What was recorded, each record after those that it depends on. */
    public List<ImportItem> items() {
        return List.copyOf(items);
    }

    /** A line for each earlier decision that the council must confirm. */
    public List<String> decisions() {
        return List.copyOf(decisions);
    }

    Initiative initiative() {
        return initiative;
    }

    RowDecisions rowDecisions() {
        return rowDecisions;
    }

    LocalDate arrivedOn() {
        return arrivedOn;
    }

    HistoricalDataProblems findings() {
        return findings;
    }

    /** The rows of all sheets of this kind. */
    List<HistoricalSheetRow> rows(PastSheet kind) {
        List<HistoricalSheetRow> rows = new ArrayList<>();
        for (MappedSheet sheet : sheets) {
            if (!sheet.target().key().equals(kind.key())) {
                continue;
            }
            if (sheet.sheet().lines().size() > MAX_ROWS) {
                throw new TooLarge("problem.past-rows", sheet.sheet().name(), MAX_ROWS);
            }
            sheet.sheet().lines().stream()
                    .filter(it -> !VoidMark.isIn(it) && !rowDecisions.leavesOut(sheet.sheet(), it))
                    .forEach(it -> rows.add(new HistoricalSheetRow(kind, sheet, it, this)));
        }
        return rows;
    }

    /** Runs the step if the row is valid. Its refusals and doubts are reported at that row. */
    <T> Optional<T> record(HistoricalSheetRow row, Supplier<T> step) {
        progress.advance(1);
        if (!row.isValid()) {
            return Optional.empty();
        }
        try {
            T result = services.savepoints().run(step);
            PlausibilityWarnings.take().forEach(it -> row.warn(it.code(), Message.text(it.text())));
            return Optional.of(result);
        } catch (InvalidData invalid) {
            invalid.errors().forEach(row::fault);
        } catch (ProblemException rejection) {
            row.fault(
                    "",
                    Message.text(services.texts()
                            .getMessage(rejection.messageKey(), rejection.args(), LocaleContextHolder.getLocale())));
        }
        PlausibilityWarnings.take();
        return Optional.empty();
    }

    void add(List<ImportItem> recorded) {
        items.addAll(recorded);
    }

    /** @param arguments dates are formatted for the reader */
    void decided(String messageKey, Object... arguments) {
        Object[] shown = Stream.of(arguments)
                .map(it -> it instanceof LocalDate day ? format(day) : it)
                .toArray();
        decisions.add(format(Message.of(messageKey, shown)));
    }

    void warn(String code, String sheet, int row, Message text) {
        findings.remark(Remark.of(code, Message.of("past.in-row", row, text))
                .inSheet(sheet)
                .inRows(List.of(row)));
    }

    String format(LocalDate day) {
        return services.moments().day(day);
    }

    String format(Message message) {
        return message.in(services.texts());
    }
}
