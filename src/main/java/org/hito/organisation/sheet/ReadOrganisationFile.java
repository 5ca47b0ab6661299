package org.hito.organisation.sheet;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.organisation.contact.ImportedContacts;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates the rows of an uploaded spreadsheet of organisations and stores them as a preview, in batches. No
 * organisation is registered or changed yet.
 */
@Component
class ReadOrganisationFile {

    private static final String NOT_FIRMS = "FIRM_DATA_IGNORED";
    private static final String INVALID_CODE = "ACTIVITY_CODE_IGNORED";
    private static final String REPEATED = "ORGANISATION_REPEATED";

    /** The text of each warning about rows. */
    private static final Map<String, String> WARNINGS = Map.of(
            NOT_FIRMS,
            "actor.import.firms-only",
            INVALID_CODE,
            "actor.import.code-ignored",
            REPEATED,
            "actor.import.repeated",
            ContactCells.INVALID,
            "actor.import.contact-invalid",
            ContactCells.REFUSED,
            "actor.import.contact-not-agreed",
            ContactCells.PARTIAL,
            "actor.import.contact-value-ignored");

    private final OrganisationSheetLabels sheetLabels;
    private final HeadingKeywordMatcher headingKeywordMatcher;
    private final OrganisationColumns organisationColumns;
    private final UnchangedRowFinder unchangedRowFinder;
    private final CorrectionFinder corrections;
    private final OrganisationBatches batches;
    private final ImportedContacts contacts;
    private final ImportTable table;
    private final ImportDetailTable details;
    private final People people;
    private final Clock clock;
    private final JsonMapper json;
    private final FormCommands commands;
    private final MessageSource texts;

    ReadOrganisationFile(
            OrganisationSheetLabels sheetLabels,
            HeadingKeywordMatcher headingKeywordMatcher,
            OrganisationColumns organisationColumns,
            UnchangedRowFinder unchangedRowFinder,
            CorrectionFinder corrections,
            OrganisationBatches batches,
            ImportedContacts contacts,
            ImportTable table,
            ImportDetailTable details,
            People people,
            Clock clock,
            JsonMapper json,
            FormCommands commands,
            MessageSource texts) {
        this.sheetLabels = sheetLabels;
        this.headingKeywordMatcher = headingKeywordMatcher;
        this.organisationColumns = organisationColumns;
        this.unchangedRowFinder = unchangedRowFinder;
        this.corrections = corrections;
        this.batches = batches;
        this.contacts = contacts;
        this.table = table;
        this.details = details;
        this.people = people;
        this.clock = clock;
        this.json = json;
        this.commands = commands;
        this.texts = texts;
    }

    /** Replaces the user's previous preview, unless that was confirmed. A preview of the same upload passes on its enrolment. */
    OrganisationImport read(Upload upload, ImportProgress.Task progress) {
        MappedSheet mapped = upload.mapping().sheet();
        OrganisationSheetColumns organisationSheetColumns =
                OrganisationSheetColumns.of(mapped, organisationColumns.taxIds(mapped));
        UUID person = people.current().id();
        UUID id = UUID.randomUUID();
        EnrolmentChoice enrolment = table.last(person)
                .flatMap(it -> table.find(it, person))
                .filter(it -> it.open() && upload.id().equals(it.file()))
                .map(OrganisationImport::enrolment)
                .orElseGet(
                        () -> upload.scope() == null ? null : new EnrolmentChoice(upload.scope(), null, false, null));
        table.dropOpen(person);
        table.add(preview(id, upload, organisationSheetColumns), person);
        FileRows rows = new FileRows(id, upload.id(), organisationSheetColumns);
        progress.expect(organisationSheetColumns.lines().size());
        progress.inBatches(organisationSheetColumns.lines(), rows::store);
        table.summarise(id, summary(upload.mapping(), rows.warnings), rows.unchanged);
        if (enrolment != null) {
            ImportEnrolment.requireFewEnough(rows.listed.size());
            table.enrolment(id, enrolment);
        }
        return table.find(id, person).orElseThrow();
    }

    private OrganisationImport preview(UUID id, Upload upload, OrganisationSheetColumns organisationSheetColumns) {
        return new OrganisationImport(
                id,
                upload.fileName(),
                DigestUtils.sha256Hex(upload.files().get(0).content()),
                clock.instant(),
                OrganisationImport.Status.PREVIEWED,
                upload.id(),
                organisationSheetColumns.all(),
                organisationSheetColumns.unused(),
                organisationSheetColumns.kind(),
                organisationSheetColumns.mapped().sheet().left().stream()
                        .filter(IgnoredPart::skipped)
                        .toList(),
                null,
                organisationSheetColumns.lines().size(),
                0,
                0,
                0,
                0,
                0,
                null,
                null,
                null);
    }

    private static MappingSummary summary(Mapping mapping, Map<String, List<Integer>> warnings) {
        MappingSummary summary = MappingSummary.of(mapping);
        List<Remark> remarks = new ArrayList<>(summary.remarks());
        warnings.forEach((code, rows) ->
                remarks.add(Remark.of(code, Message.of(Objects.requireNonNull(WARNINGS.get(code)), RowRanges.of(rows)))
                        .inRows(rows)));
        return new MappingSummary(summary.sheets(), remarks);
    }

    /** Stores the batches of one file, and counts what the summary needs. */
    private final class FileRows {

        private final UUID id;
        private final UUID upload;
        private final OrganisationSheetColumns columns;
        private final OrganisationRowValidator check;
        private final ActivityCells activities;
        private final ContactCells persons;
        private final RowComparison comparison;
        private final Set<UUID> listed = new HashSet<>();
        private final Map<String, List<Integer>> warnings = new LinkedHashMap<>();
        private int unchanged;

        FileRows(UUID id, UUID upload, OrganisationSheetColumns organisationSheetColumns) {
            this.id = id;
            this.upload = upload;
            columns = organisationSheetColumns;
            check = new OrganisationRowValidator(
                    commands.form(RegisterOrganisation.class, null).schema(),
                    organisationSheetColumns,
                    sheetLabels,
                    json);
            activities = new ActivityCells(organisationSheetColumns.mapped());
            persons =
                    new ContactCells(organisationSheetColumns.mapped(), contacts.personFields(), headingKeywordMatcher);
            comparison = new RowComparison(
                    id,
                    organisationSheetColumns,
                    check,
                    unchangedRowFinder,
                    corrections,
                    new DuplicateLineFinder(batches),
                    persons.present());
        }

        void store(List<Sheet.Line> rows) {
            List<ImportLine> waiting = new ArrayList<>();
            List<Sheet.Line> settled = new ArrayList<>();
            rows.forEach(row -> columns.mapped()
                    .openQuestions(row.number())
                    .findFirst()
                    .ifPresentOrElse(it -> waiting.add(waiting(row, it)), () -> settled.add(row)));
            table.add(id, waiting);
            if (!settled.isEmpty()) {
                storeSettled(settled);
            }
        }

        private ImportLine waiting(Sheet.Line row, Question question) {
            return check.check(row)
                    .withError(new FieldError(
                            Column.NAME.field(),
                            "required",
                            Map.of(
                                    "kind",
                                    "open-question",
                                    "actual",
                                    question.problem().in(texts))));
        }

        private void storeSettled(List<Sheet.Line> rows) {
            RowComparison.Batch batch = comparison.of(rows);
            table.add(id, batch.lines());
            unchanged += rows.size() - batch.lines().size();
            Set<Integer> changing =
                    batch.lines().stream().map(ImportLine::number).collect(Collectors.toSet());
            List<ImportDetailTable.Row> organisations = new ArrayList<>();
            List<ImportDetailTable.Person> named = new ArrayList<>();
            for (Sheet.Line row : rows) {
                UUID organisation = batch.organisations().get(row.number());
                if (organisation == null) {
                    continue;
                }
                warn(row, changing.contains(row.number()) && check.ignoresFirmData(row) ? NOT_FIRMS : null);
                warn(row, batch.repeated().contains(row.number()) ? REPEATED : null);
                if (listed.add(organisation)) {
                    organisations.add(new ImportDetailTable.Row(row.number(), organisation, activities.of(row)));
                    warn(row, activities.hasInvalidCode(row) ? INVALID_CODE : null);
                }
                ContactCells.Result contact = persons.of(row);
                warn(row, contact.warning());
                if (contact.person() != null) {
                    named.add(new ImportDetailTable.Person(row.number(), organisation, contact.person()));
                }
            }
            details.add(id, organisations);
            details.addPeople(id, upload, named);
        }

        private void warn(Sheet.Line row, @Nullable String code) {
            if (code != null) {
                warnings.computeIfAbsent(code, it -> new ArrayList<>()).add(row.number());
            }
        }
    }
}
