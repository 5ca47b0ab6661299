package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.correction.ImportedOrganisations;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Previews which organisations of an uploaded spreadsheet would join the chosen initiative, and enrols them. */
@Component
public class ImportEnrolment {

    /**
     * One organisation of the list.
     *
     * @param stored null if the import registers it
     * @param completed with the values that the user has stated for all firms
     */
    public record Candidate(
            int line, @Nullable Organisation stored, Organisation completed, BulkEnrolment.Verdict verdict) {

        public boolean joins() {
            return !verdict.settled();
        }
    }

    private final ImportTable table;
    private final ImportDetailTable details;
    private final OrganisationBatches batches;
    private final BulkEnrolment enrolment;
    private final ImportedOrganisations imported;
    private final InitiativeAccess access;

    ImportEnrolment(
            ImportTable table,
            ImportDetailTable details,
            OrganisationBatches batches,
            BulkEnrolment enrolment,
            ImportedOrganisations imported,
            InitiativeAccess access) {
        this.table = table;
        this.details = details;
        this.batches = batches;
        this.enrolment = enrolment;
        this.imported = imported;
        this.access = access;
    }

    static void requireFewEnough(int organisations) {
        if (organisations > BulkEnrolment.MAX_ORGANISATIONS) {
            throw new BadInput("problem.list-enrolment-size", BulkEnrolment.MAX_ORGANISATIONS);
        }
    }

    /** Throws unless the current user may enrol a list in the initiative. */
    public Initiative authorised(UUID initiative) {
        Initiative visible = access.visible(initiative);
        enrolment.permission(visible).require();
        return visible;
    }

    /** The initiatives that the current user can choose from. */
    public List<Initiative> initiatives() {
        return enrolment.initiatives();
    }

    /** In the order of the file. Empty without an initiative, after the confirmation, and if the user may no longer enrol. */
    public List<Candidate> candidates(OrganisationImport file) {
        EnrolmentChoice choice = file.enrolment();
        if (choice == null
                || !file.open()
                || initiatives().stream().noneMatch(it -> it.id().equals(choice.initiative()))) {
            return List.of();
        }
        List<ImportDetailTable.Row> rows = details.rows(file.id(), BulkEnrolment.MAX_ORGANISATIONS);
        Map<UUID, Organisation> stored = batches.current(
                rows.stream().map(ImportDetailTable.Row::organisation).toList());
        Map<Integer, RegisterActorForm> fresh =
                table.lines(file.id(), ImportTable.LineFilter.GOOD, 0, BulkEnrolment.MAX_ORGANISATIONS).stream()
                        .collect(Collectors.toMap(ImportLine::number, it -> Objects.requireNonNull(it.facts())));
        Map<ImportDetailTable.Row, Organisation> completed = new LinkedHashMap<>();
        Set<UUID> seen = new HashSet<>();
        for (ImportDetailTable.Row row : rows) {
            RegisterActorForm facts = fresh.get(row.line());
            Organisation it = facts == null ? stored.get(row.organisation()) : facts.organisation(row.organisation());
            if (it != null && seen.add(it.id())) {
                completed.put(row, choice.complete(it));
            }
        }
        Map<UUID, BulkEnrolment.Verdict> verdicts =
                enrolment.verdicts(choice.initiative(), List.copyOf(completed.values()));
        return completed.entrySet().stream()
                .map(it -> new Candidate(
                        it.getKey().line(),
                        stored.get(it.getKey().organisation()),
                        it.getValue(),
                        Objects.requireNonNull(verdicts.get(it.getValue().id()))))
                .toList();
    }

    /**
     * The new organisations must have been registered. The earlier ones are completed last, so that an annulment
     * restores their data first and then asks the rules again.
     */
    List<ImportItem> apply(UUID initiative, List<Candidate> joining) {
        List<ImportItem> items = new ArrayList<>(enrolment.add(
                initiative, joining.stream().map(Candidate::completed).toList()));
        for (Candidate it : joining) {
            if (it.stored() != null && !it.completed().equals(it.stored())) {
                items.add(imported.correct(it.stored(), it.completed()));
            }
        }
        return items;
    }
}
