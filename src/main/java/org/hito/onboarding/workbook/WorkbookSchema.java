package org.hito.onboarding.workbook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.finance.accounting.RowDecision;
import org.hito.onboarding.past.HistoricalDataImportRun;
import org.hito.onboarding.past.HistoricalDataSchema;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.value.VoidMark;
import org.jspecify.annotations.Nullable;

/**
 * All sheets of a workbook: those of the initiative's import form, and those of its historical data. Every sheet is
 * recognised, so that none is mistaken for another, but only those that the import needs are read. An instance serves one upload, whose
 * sheets it remembers in order to compare them.
 */
final class WorkbookSchema implements ImportSchema {

    private final InitiativeSchema form;
    private final HistoricalDataSchema past;
    private final boolean onlyPast;
    private final List<String> registered;
    private final List<Indicator> indicators;
    private final HistoricalExamples examples;
    private final List<Workbook> workbooks = new ArrayList<>();
    private final IdentityHashMap<Workbook, List<Sheet>> tables = new IdentityHashMap<>();
    private final Map<Answers, WorkbookReview> reviews = new HashMap<>();

    /** @param onlyPast whether the workbook adds historical data to an initiative that exists */
    WorkbookSchema(
            InitiativeSchema form,
            HistoricalDataSchema past,
            boolean onlyPast,
            List<String> registered,
            List<Indicator> indicators,
            HistoricalExamples examples) {
        this.form = form;
        this.past = past;
        this.onlyPast = onlyPast;
        this.registered = registered;
        this.indicators = indicators;
        this.examples = examples;
    }

    InitiativeSchema form() {
        return form;
    }

    /** The sheets that fill the form. */
    List<MappedSheet> formSheets(Mapping mapping) {
        return mapping.sheets().stream().filter(it -> !past.holds(it)).toList();
    }

    @Override
    public List<ImportTarget> targets() {
        return onlyPast
                ? past.targets()
                : Stream.concat(form.targets().stream(), past.targets().stream())
                        .toList();
    }

    @Override
    public List<Sheet> sheets(Workbook workbook) {
        return tables.computeIfAbsent(workbook, it -> {
            workbooks.add(it);
            return findTables(it);
        });
    }

    WorkbookReview review(Answers answers) {
        return reviews.computeIfAbsent(
                answers,
                it -> new WorkbookReview(reviewedRows(Mapping.of(this, workbooks, it)), registered, indicators, past));
    }

    /** The ledger reviews its own rows, and a sheet with too many rows is refused later. */
    private List<WorkbookRow> reviewedRows(Mapping mapping) {
        List<WorkbookRow> rows = new ArrayList<>();
        Iterator<MappedSheet> used = mapping.sheets().iterator();
        int number = 0;
        for (Mapping.SheetChoice choice : mapping.sheetChoices()) {
            number++;
            if (choice.target().isEmpty()) {
                continue;
            }
            MappedSheet sheet = used.next();
            boolean historical = past.holds(sheet);
            boolean reviewed = historical
                    ? !past.isLedger(sheet)
                    : form.part(sheet.target()).isList();
            if (reviewed && sheet.sheet().lines().size() <= HistoricalDataImportRun.MAX_ROWS) {
                for (Sheet.Line line : sheet.sheet().lines()) {
                    if (!historical || !VoidMark.isIn(line)) {
                        rows.add(new WorkbookRow(number, sheet, line, form));
                    }
                }
            }
        }
        return rows;
    }

    private List<Sheet> findTables(Workbook workbook) {
        return workbook.grids().stream()
                .filter(it -> !it.hidden())
                .map(examples::removeFrom)
                .map(it -> form.table(it, row -> Math.max(form.knownHeadings(row), past.knownHeadings(row))))
                .filter(it -> !past.isEmptyTemplate(it))
                .toList();
    }

    /** The form keeps a sheet unless a sheet of the past fits it completely, and better. */
    @Override
    public Optional<ImportTarget> proposeTarget(Sheet sheet) {
        if (form.listsOptions(sheet.name())) {
            return Optional.empty();
        }
        Optional<ImportTarget> ofForm = form.proposeTarget(sheet);
        Optional<ImportTarget> ofPast = past.proposeTarget(sheet)
                .filter(it -> ofForm.isEmpty()
                        || (HistoricalDataSchema.isComplete(it, sheet)
                                && it.headings().count(sheet.header())
                                        > ofForm.get().headings().count(sheet.header())));
        return ofPast.or(() -> ofForm).filter(targets()::contains);
    }

    @Override
    public List<@Nullable String> proposeColumns(ImportTarget target, Sheet sheet, Answers answers) {
        return owner(target).proposeColumns(target, sheet, answers);
    }

    @Override
    public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
        return owner(target).columnChoices(target, sheet, proposed);
    }

    @Override
    public List<Question> questions(MappedSheet sheet) {
        return Stream.concat(
                        owner(sheet.target()).questions(sheet).stream(),
                        review(sheet.answers()).questions(sheet.sheet()))
                .toList();
    }

    @Override
    public List<Message> problems(MappedSheet sheet) {
        return owner(sheet.target()).problems(sheet);
    }

    /** These questions arise only while the workbook is recorded. */
    @Override
    public boolean isPreviewAnswer(String key) {
        return key.startsWith(RowDecision.KEY + ".") || key.startsWith(WorkbookReport.CONFIRM);
    }

    private ImportSchema owner(ImportTarget target) {
        return form.targets().contains(target) ? form : past;
    }

    @Override
    public @Nullable ChoiceWords choices(ImportTarget target, String field) {
        return owner(target).choices(target, field);
    }

    @Override
    public boolean listsSeveral(ImportTarget target, String field) {
        return owner(target).listsSeveral(target, field);
    }

    @Override
    public boolean holdsAmounts(ImportTarget target, String field) {
        return owner(target).holdsAmounts(target, field);
    }

    @Override
    public boolean mayHaveThreeDecimals(MappedSheet sheet, String field) {
        return owner(sheet.target()).mayHaveThreeDecimals(sheet, field);
    }

    @Override
    public boolean restoresDates(ImportTarget target) {
        return owner(target).restoresDates(target);
    }

    @Override
    public boolean reviewsStruckOutRows() {
        return true;
    }
}
