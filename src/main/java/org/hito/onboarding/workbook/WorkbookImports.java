package org.hito.onboarding.workbook;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.creation.importing.InitiativeImportTable;
import org.hito.creation.importing.RequestImportConfirmation;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.onboarding.past.HistoricalDataImportRun;
import org.hito.onboarding.past.HistoricalDataRecorder;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.DryRuns;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Previews and confirms the import of an initiative's workbook. Both run the whole import, and a preview then rolls it back.
 * A workbook with an error imports nothing.
 */
@Component
public class WorkbookImports {

    /** @param batch the id with which the import is annulled */
    public record ImportedWorkbook(
            UUID initiative, @JsonProperty("import") UUID batch, List<ImportWarning> warnings) {}

    private record Recorded(UUID initiative, List<ImportItem> items, List<String> decisions) {}

    /** @param recorded null if the workbook has errors */
    private record Run(
            ObjectNode data,
            WorkbookReport report,
            @Nullable Recorded recorded) {}

    private final InitiativeImporter importer;
    private final HistoricalDataRecorder historicalDataRecorder;
    private final ImportSideEffects importSideEffects;
    private final WorkbookTotalsReader totals;
    private final InitiativeImportTable importTable;
    private final RequestImportConfirmation requestImportConfirmation;
    private final Initiatives initiatives;
    private final ImportBatches batches;
    private final CommunityCalendar calendar;
    private final DryRuns dryRuns;
    private final ImportProgress importProgress;
    private final OrganisationWarnings organisationWarnings;

    WorkbookImports(
            InitiativeImporter importer,
            HistoricalDataRecorder historicalDataRecorder,
            ImportSideEffects importSideEffects,
            WorkbookTotalsReader totals,
            InitiativeImportTable importTable,
            RequestImportConfirmation requestImportConfirmation,
            Initiatives initiatives,
            ImportBatches batches,
            CommunityCalendar calendar,
            DryRuns dryRuns,
            ImportProgress importProgress,
            OrganisationWarnings organisationWarnings) {
        this.importer = importer;
        this.historicalDataRecorder = historicalDataRecorder;
        this.importSideEffects = importSideEffects;
        this.totals = totals;
        this.importTable = importTable;
        this.requestImportConfirmation = requestImportConfirmation;
        this.initiatives = initiatives;
        this.batches = batches;
        this.calendar = calendar;
        this.dryRuns = dryRuns;
        this.importProgress = importProgress;
        this.organisationWarnings = organisationWarnings;
    }

    /** Call it outside any transaction. */
    public WorkbookPreview preview(Upload upload) {
        try (ImportProgress.Task task = importProgress.track(upload.fileName())) {
            return preview(upload, task);
        }
    }

    private WorkbookPreview preview(Upload upload, ImportProgress.Task progress) {
        return dryRuns.run(() -> {
            Run run = run(upload, progress);
            Recorded recorded = run.recorded();
            return new WorkbookPreview(
                    upload.id(),
                    run.data(),
                    run.report().faults(),
                    run.report().problems(),
                    run.report().warnings(),
                    recorded == null ? List.of() : recorded.decisions(),
                    recorded == null ? null : totals.read(recorded.initiative(), recorded.items()));
        });
    }

    /** Call it in a transaction. */
    ImportedWorkbook confirm(Upload upload, ImportProgress.Task progress) {
        Run run = run(upload, progress);
        Recorded recorded = run.recorded();
        if (recorded == null) {
            throw StateConflict.harmless("problem.workbook-has-faults");
        }
        if (recorded.items().isEmpty()) {
            throw StateConflict.harmless("problem.workbook-nothing-new");
        }
        UUID batch = batches.open(HistoricalDataAccess.KIND, recorded.initiative(), upload.fileName(), upload.sha256())
                .id();
        batches.add(batch, recorded.items());
        if (upload.scope() == null || !recorded.decisions().isEmpty()) {
            requestImportConfirmation.imported(recorded.initiative(), batch, recorded.decisions());
        }
        return new ImportedWorkbook(recorded.initiative(), batch, run.report().warnings());
    }

    private Run run(Upload upload, ImportProgress.Task progress) {
        Mapping mapping = upload.mapping();
        WorkbookReport report = importer.report(mapping);
        UUID scope = upload.scope();
        ObjectNode data = scope == null ? importer.answers(mapping, report) : JsonNodeFactory.instance.objectNode();
        if (report.hasFaults()) {
            return new Run(data, report, null);
        }
        Set<UUID> organisationsBefore = importSideEffects.organisations();
        // The lock makes the second of two concurrent imports find the records of the first.
        Initiative initiative = scope == null ? importer.bringIn(mapping, data, report) : initiatives.locked(scope);
        List<ImportItem> ofForm = scope == null ? importSideEffects.ofNewInitiative(initiative.id()) : List.of();
        LocalDate arrivedOn =
                calendar.dayOf(importTable.of(initiative.id()).orElseThrow().broughtAt());
        WorkbookReview review = importer.review(mapping);
        HistoricalDataImportRun workbook =
                historicalDataRecorder.record(initiative, arrivedOn, mapping.sheets(), review, report, progress);
        if (scope == null) {
            organisationWarnings.notAdmitted(initiative.id()).forEach(report::remark);
        }
        organisationWarnings
                .similar(initiative.id(), organisationsBefore, review)
                .forEach(report::remark);
        List<ImportItem> items = Stream.of(
                        importSideEffects.organisationsSince(initiative.id(), organisationsBefore),
                        ofForm,
                        workbook.items())
                .flatMap(List::stream)
                .toList();
        return new Run(
                data, report, report.hasFaults() ? null : new Recorded(initiative.id(), items, workbook.decisions()));
    }
}
