package org.hito.onboarding.past;

import java.time.LocalDate;
import java.util.List;
import org.hito.finance.accounting.LedgerSheetImporter;
import org.hito.initiative.Initiative;
import org.hito.project.register.Project;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.value.VoidMark;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Imports the workbook sheets with an initiative's historical data: projects, indicators, plans and money. Each sheet is
 * imported after those that it refers to.
 */
@Component
public class HistoricalDataRecorder {

    private final ProjectRowsRecorder projects;
    private final IndicatorRowsRecorder indicators;
    private final MeasurementRowsRecorder measurements;
    private final PlanRowsRecorder plans;
    private final FinanceRowsRecorder financeRowsRecorder;
    private final LedgerSheetImporter ledger;
    private final HistoricalDataImportRun.Services services;

    HistoricalDataRecorder(
            ProjectRowsRecorder projects,
            IndicatorRowsRecorder indicators,
            MeasurementRowsRecorder measurements,
            PlanRowsRecorder plans,
            FinanceRowsRecorder financeRowsRecorder,
            LedgerSheetImporter ledger,
            HistoricalDataImportRun.Services services) {
        this.projects = projects;
        this.indicators = indicators;
        this.measurements = measurements;
        this.plans = plans;
        this.financeRowsRecorder = financeRowsRecorder;
        this.ledger = ledger;
        this.services = services;
    }

    public HistoricalDataSchema schema() {
        return new HistoricalDataSchema(ledger.schema(), services.texts());
    }

    /**
     * It goes on after an error, so that one run finds them all. The caller then rolls the transaction back.
     *
     * @param arrivedOn earlier decisions must be dated before this day
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public HistoricalDataImportRun record(
            Initiative initiative,
            LocalDate arrivedOn,
            List<MappedSheet> all,
            RowDecisions rowDecisions,
            HistoricalDataProblems findings,
            ImportProgress.Task progress) {
        HistoricalDataSchema schema = schema();
        List<MappedSheet> sheets = all.stream()
                .filter(it -> schema.holds(it) && !it.sheet().lines().isEmpty())
                .toList();
        progress.expect(
                sheets.stream().mapToInt(it -> it.sheet().lines().size()).sum());
        for (MappedSheet sheet : sheets) {
            sheet.sheet().lines().stream()
                    .filter(it -> !schema.isLedger(sheet) && VoidMark.isIn(it))
                    .forEach(it -> findings.note("VOID_ROW", sheet.sheet().name(), "", it.number()));
        }
        HistoricalDataImportRun workbook =
                new HistoricalDataImportRun(initiative, arrivedOn, sheets, findings, progress, services, rowDecisions);
        List<Project> added = projects.record(workbook);
        indicators.record(workbook);
        measurements.record(workbook);
        plans.record(workbook);
        financeRowsRecorder.recordPledges(workbook);
        sheets.stream()
                .filter(schema::isLedger)
                .forEach(it -> financeRowsRecorder.recordEntries(it, workbook, progress));
        projects.resume(added);
        return workbook;
    }
}
