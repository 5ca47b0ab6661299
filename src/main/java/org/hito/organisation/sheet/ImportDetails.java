package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.identity.People;
import org.hito.initiative.Team;
import org.hito.organisation.activity.EconomicActivityCodes;
import org.hito.organisation.activity.ImportedActivities;
import org.hito.organisation.contact.GivenConsent;
import org.hito.organisation.contact.ImportedContacts;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.stereotype.Component;

/** Previews and imports the economic activity codes and contact persons in an uploaded spreadsheet of organisations. */
@Component
public class ImportDetails {

    /**
     * @param codes the organisations to which the file gives activity codes
     * @param contacts the people who become contacts if their consent is stated, unless they are already
     * @param contactsOutside the people whose organisation is in none of the user's initiatives, and joins none
     */
    public record Summary(int codes, List<ContactRow> contacts, int contactsOutside) {}

    public record ContactRow(int line, String name, String mail) {}

    /** Stored activity codes that the file replaces. */
    public record ReplacedCodes(
            int line, UUID organisation, String name, EconomicActivityCodes before, EconomicActivityCodes after) {}

    private final ImportDetailTable details;
    private final ImportedActivities activities;
    private final ImportedContacts contacts;
    private final Team team;
    private final People people;

    ImportDetails(
            ImportDetailTable details,
            ImportedActivities activities,
            ImportedContacts contacts,
            Team team,
            People people) {
        this.details = details;
        this.activities = activities;
        this.contacts = contacts;
        this.team = team;
        this.people = people;
    }

    public Summary summary(OrganisationImport file, List<ImportEnrolment.Candidate> candidates) {
        ImportDetailTable.Counts counts = details.counts(file.id());
        List<ImportDetailTable.Person> reachable = details.people(
                file.id(),
                ownInitiatives(),
                candidates.stream()
                        .filter(ImportEnrolment.Candidate::joins)
                        .map(it -> it.completed().id())
                        .toList());
        Set<ImportedContacts.Candidate> recordable = new HashSet<>(contacts.unrecorded(candidates(reachable), null));
        return new Summary(
                counts.codes(),
                reachable.stream()
                        .filter(it -> recordable.remove(new ImportedContacts.Candidate(it.organisation(), it.person())))
                        .map(it -> new ContactRow(
                                it.line(), it.person().name(), it.person().mail()))
                        .toList(),
                counts.people() - reachable.size());
    }

    /** The text that the people must have agreed to. */
    public MessageSourceResolvable consentText() {
        return contacts.consentText();
    }

    /** Returns a page of the activity codes that the import will replace, in file order. */
    public PageOf<ReplacedCodes> replacedCodes(OrganisationImport file, @Nullable String after, int limit) {
        List<ReplacedCodes> found = new ArrayList<>();
        List<ImportDetailTable.Row> rows = details.withCodes(file.id(), OrganisationImportLoader.line(after));
        while (!rows.isEmpty() && found.size() <= limit) {
            Map<UUID, ImportedActivities.CodeChange> changes = activities.changes(codes(rows));
            for (ImportDetailTable.Row row : rows) {
                ImportedActivities.CodeChange it = changes.remove(row.organisation());
                if (it != null && !it.before().all().isEmpty()) {
                    found.add(new ReplacedCodes(row.line(), it.organisation(), it.name(), it.before(), it.after()));
                }
            }
            rows = next(file, rows);
        }
        return PageOf.cut(found.subList(0, Math.min(found.size(), limit + 1)), limit, it -> Cursor.of(it.line()));
    }

    /** Call it once the organisations are registered. */
    void setCodes(OrganisationImport file, Consumer<List<ImportItem>> items) {
        for (List<ImportDetailTable.Row> rows = details.withCodes(file.id(), 0);
                !rows.isEmpty();
                rows = next(file, rows)) {
            items.accept(activities.set(codes(rows)));
        }
    }

    /** Call it once the organisations have joined their initiative. */
    List<ImportItem> recordContacts(OrganisationImport file, GivenConsent importedConsent) {
        return contacts.record(candidates(details.people(file.id(), ownInitiatives(), List.of())), importedConsent);
    }

    /** Deletes the contacts and activity codes that were stored for the preview, once the import is confirmed. */
    void deletePreviewData(OrganisationImport file) {
        details.delete(file.id());
    }

    private List<ImportDetailTable.Row> next(OrganisationImport file, List<ImportDetailTable.Row> rows) {
        return details.withCodes(file.id(), rows.getLast().line());
    }

    private List<UUID> ownInitiatives() {
        return team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .toList();
    }

    private static Map<UUID, EconomicActivityCodes> codes(List<ImportDetailTable.Row> rows) {
        return rows.stream()
                .collect(Collectors.toMap(
                        ImportDetailTable.Row::organisation,
                        it -> Objects.requireNonNull(it.codes()),
                        (first, later) -> first));
    }

    private static List<ImportedContacts.Candidate> candidates(List<ImportDetailTable.Person> people) {
        return people.stream()
                .map(it -> new ImportedContacts.Candidate(it.organisation(), it.person()))
                .toList();
    }
}
