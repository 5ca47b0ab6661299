package org.hito.organisation.sheet;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.contact.ConsentWay;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.contact.GivenConsent;
import org.hito.organisation.correction.ImportedOrganisations;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.UploadStore;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/**
 * Imports all valid rows of an uploaded spreadsheet of organisations, with their enrolments, activity codes and
 * contacts, or none of them. It manages its own transaction, so that the conflicts it finds are stored even though the
 * command fails.
 */
@CommandRoute(
        name = "confirm-import",
        summary =
                "Import all valid rows with their enrolments, codes and contacts; 409 if one was registered in the meantime",
        page = "/actors/imports/{id}/confirm",
        api = "POST /api/actor-imports/{id}/confirm",
        operation = "import_confirm",
        optionalBody = true,
        notice = "actor.import.imported",
        errors = CommandRoute.Errors.ALL,
        transactional = false)
public class ConfirmImport
        implements InputCommand<OrganisationImport, ConfirmImport.ImportConfirmationRequest, OrganisationImport> {

    /**
     * The last four fields state the consent of the file's people. Without them, no contact is recorded.
     *
     * @param leaveOutSimilar whether to skip lines whose name is almost that of another organisation
     * @param doNotEnrol the lines whose organisations are imported but do not join the initiative
     * @param purpose PARTICIPATION, SERVICES or NEWS
     * @param obtained IN_WRITING, BY_MAIL or IN_PERSON
     * @param consentedOn the date of the consent
     * @param consented true confirms that each person read the consent text and agreed to it
     */
    @Schema(name = "SentConfirmation")
    public record ImportConfirmationRequest(
            @Nullable Boolean leaveOutSimilar,
            @Nullable List<Integer> doNotEnrol,
            @Nullable String purpose,
            @Nullable String obtained,
            @Nullable String consentedOn,
            @Nullable Boolean consented) {}

    private final OrganisationImportLoader imports;
    private final Organisations organisations;
    private final UploadStore uploadStore;
    private final ImportProgress progress;
    private final OrganisationBatches organisationBatches;
    private final ImportedOrganisations imported;
    private final ImportEnrolment enrolment;
    private final ImportDetails details;
    private final ImportBatches batches;
    private final ImportTable table;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final TransactionTemplate transaction;

    ConfirmImport(
            OrganisationImportLoader imports,
            Organisations organisations,
            UploadStore uploadStore,
            ImportProgress progress,
            OrganisationBatches organisationBatches,
            ImportedOrganisations imported,
            ImportEnrolment enrolment,
            ImportDetails details,
            ImportBatches batches,
            ImportTable table,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock,
            TransactionTemplate transaction) {
        this.imports = imports;
        this.organisations = organisations;
        this.uploadStore = uploadStore;
        this.progress = progress;
        this.organisationBatches = organisationBatches;
        this.imported = imported;
        this.enrolment = enrolment;
        this.details = details;
        this.batches = batches;
        this.table = table;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
        this.transaction = transaction;
    }

    @Override
    public Permission permission(OrganisationImport file) {
        return organisations.permission();
    }

    @Override
    public ImportConfirmationRequest fromPage(Target target) {
        return new ImportConfirmationRequest(
                Boolean.parseBoolean(target.parameter("leaveOutSimilar")),
                target.parameters().getOrDefault("doNotEnrol", List.of()).stream()
                        .map(it -> it.matches("[0-9]{1,7}") ? Integer.parseInt(it) : 0)
                        .toList(),
                target.parameter("purpose"),
                target.parameter("obtained"),
                target.parameter("consentedOn"),
                Boolean.parseBoolean(target.parameter("consented")));
    }

    @Override
    public OrganisationImport execute(OrganisationImport file, ImportConfirmationRequest input, InputCheck check) {
        GivenConsent importedConsent = consent(input, check);
        check.validate();
        try (ImportProgress.Task running = progress.begin(file.fileName())) {
            running.expect(file.good());
            if (!Boolean.TRUE.equals(
                    transaction.execute(status -> confirm(file.id(), input, importedConsent, running)))) {
                throw StateConflict.harmless("problem.actor-import-moved");
            }
        }
        return imports.get(file.id());
    }

    private @Nullable GivenConsent consent(ImportConfirmationRequest input, InputCheck check) {
        Map<String, Boolean> stated = new TreeMap<>(Map.of(
                "purpose", StringUtils.hasText(input.purpose()),
                "obtained", StringUtils.hasText(input.obtained()),
                "consentedOn", StringUtils.hasText(input.consentedOn()),
                "consented", Boolean.TRUE.equals(input.consented())));
        if (stated.containsValue(false)) {
            stated.entrySet().stream()
                    .filter(it -> !it.getValue() && stated.containsValue(true))
                    .forEach(it -> check.add(new FieldError(it.getKey(), "required", Map.of("kind", "consent"))));
            return null;
        }
        LocalDate day = check.anyDay("consentedOn", input.consentedOn());
        if (calendar.ahead(day)) {
            check.add(new FieldError("consentedOn", "max", Map.of("kind", "consent")));
        }
        return new GivenConsent(
                check.choice("purpose", input.purpose(), ContactPurpose.values()),
                check.choice("obtained", input.obtained(), ConsentWay.values()),
                day);
    }

    /** Returns false, and marks the lines, if some of them have been registered since the preview. */
    private boolean confirm(
            UUID id,
            ImportConfirmationRequest input,
            @Nullable GivenConsent importedConsent,
            ImportProgress.Task running) {
        organisationBatches.lock();
        table.lock(id);
        OrganisationImport file = imports.get(id);
        OrganisationImportLoader.mustBeOpen(file);
        if (markConflicts(id)) {
            return false;
        }
        boolean withoutSimilar = Boolean.TRUE.equals(input.leaveOutSimilar());
        Map<Integer, ImportEnrolment.Candidate> joining = joining(file, input);
        UUID batch = batches.open(ImportRecords.KIND, null, file.fileName(), file.sha256())
                .id();
        Consumer<List<ImportItem>> items = some -> batches.add(batch, some);
        table.inBatches(id, ImportTable.LineFilter.GOOD, lines -> {
            List<Organisation> made = new ArrayList<>();
            for (ImportLine line : lines) {
                if (withoutSimilar && line.similar() != null) {
                    joining.remove(line.number());
                } else {
                    made.add(organisation(id, line, joining.get(line.number())));
                }
            }
            organisationBatches.add(made, id);
            items.accept(made.stream().map(imported::created).toList());
            running.advance(lines.size());
        });
        if (file.enrolment() != null) {
            items.accept(enrolment.apply(file.enrolment().initiative(), List.copyOf(joining.values())));
        }
        details.setCodes(file, items);
        if (importedConsent != null) {
            items.accept(details.recordContacts(file, importedConsent));
        }
        if (batches.counts(batch).isEmpty()) {
            throw StateConflict.harmless("problem.actor-import-nothing");
        }
        finish(file, batch, file.good() - (withoutSimilar ? file.similar() : 0));
        return true;
    }

    private boolean markConflicts(UUID id) {
        AtomicBoolean found = new AtomicBoolean();
        table.inBatches(id, ImportTable.LineFilter.GOOD, lines -> {
            List<ImportLine> taken = new DuplicateLineFinder(organisationBatches)
                    .markDuplicates(lines).stream().filter(it -> !it.isValid()).toList();
            if (!taken.isEmpty()) {
                table.markInvalid(id, taken);
                found.set(true);
            }
        });
        return found.get();
    }

    /** The organisations that join the initiative, by line. */
    private Map<Integer, ImportEnrolment.Candidate> joining(OrganisationImport file, ImportConfirmationRequest input) {
        if (file.enrolment() != null) {
            enrolment.authorised(file.enrolment().initiative());
        }
        Map<Integer, ImportEnrolment.Candidate> joining = new TreeMap<>();
        enrolment.candidates(file).forEach(it -> joining.put(it.line(), it));
        for (Integer line : new HashSet<>(Objects.requireNonNullElse(input.doNotEnrol(), List.<Integer>of()))) {
            if (line == null || joining.remove(line) == null) {
                throw new BadInput("problem.list-enrolment-line", String.valueOf(line));
            }
        }
        joining.values().removeIf(it -> !it.joins());
        return joining;
    }

    private static Organisation organisation(UUID id, ImportLine line, ImportEnrolment.@Nullable Candidate joining) {
        return joining == null
                ? Objects.requireNonNull(line.facts())
                        .organisation(OrganisationImport.newOrganisation(id, line.number()))
                : joining.completed();
    }

    private void finish(OrganisationImport file, UUID batch, int registered) {
        table.markConfirmed(file.id(), registered, clock.instant());
        table.batch(file.id(), batch);
        details.deletePreviewData(file);
        if (file.bad() == 0) {
            uploadStore.delete(file.file());
        }
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.ORGANISATIONS_IMPORTED)
                .with("import", file.id().toString())
                .with("file", file.fileName())
                .with("sha256", file.sha256())
                .with("count", registered)
                .with("leftOut", file.lines() - file.unchanged() - registered));
    }
}
