package org.hito.history;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.RecordLookup;
import org.hito.form.FormValue;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.correction.CorrectRecord;
import org.springframework.stereotype.Component;

/**
 * Loads the values, corrections and annulment of a record of any type that can be annulled (marked as entered by
 * mistake), such as a payment.
 */
@Component
public class RecordDetails {

    /** An audit entry about the record, with the values that it changed or annulled. */
    public record Change(InitiativeHistory.DescribedEntry told, List<AuditEntryFormatter.Line> lines) {}

    private static final int MAX_CHANGES = 100;

    private final AnnullableRecordLoader records;
    private final CorrectRecord correctRecord;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final AuditEntryFormatter entryFormatter;
    private final TeamAccess team;
    private final People people;
    private final Annulments annulments;
    private final RecordLookup lookup;

    RecordDetails(
            AnnullableRecordLoader records,
            CorrectRecord correctRecord,
            History history,
            InitiativeHistory initiativeHistory,
            AuditEntryFormatter entryFormatter,
            TeamAccess team,
            People people,
            Annulments annulments,
            RecordLookup lookup) {
        this.records = records;
        this.correctRecord = correctRecord;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.entryFormatter = entryFormatter;
        this.team = team;
        this.people = people;
        this.annulments = annulments;
        this.lookup = lookup;
    }

    /** Throws {@link NotFound} for those outside the team, because the reason may be confidential. */
    public Optional<Annulment> annulment(AnnullableRecord record) {
        Optional<Annulment> found = annulments.find(record.type(), record.id());
        if (found.map(Annulment::initiative)
                .filter(it -> !team.readsConfidential(it))
                .isPresent()) {
            throw new NotFound("problem.not-found");
        }
        return found;
    }

    /** Empty if the record has no form. Not for an annulled record. */
    public List<FormValue> values(AnnullableRecord record) {
        return correctRecord
                .stored(record)
                .map(it -> entryFormatter.values(it.schema(), it.initial()))
                .orElse(List.of());
    }

    /** The newest first. Empty if the type lists none, or the user is neither in the team, an auditor, nor able to correct the record. */
    public Optional<List<Change>> changes(AnnullableRecord record) {
        return record.changes()
                .filter(log -> readsChanges(record, log))
                .map(log -> initiativeHistory.describe(history.of(log, MAX_CHANGES)).stream()
                        .map(it -> new Change(it, lines(it.entry())))
                        .toList());
    }

    private boolean readsChanges(AnnullableRecord record, ChangeLog log) {
        return log.stream()
                .initiative()
                .map(team::readsConfidential)
                .orElseGet(() -> people.current().has(Role.AUDITOR)
                        || records.permission(record).isGranted());
    }

    private List<AuditEntryFormatter.Line> lines(HistoryEntry entry) {
        List<AuditEntryFormatter.Line> lines = entryFormatter.lines(entry).stream()
                .map(this::named)
                .filter(it -> !it.technical())
                .toList();
        boolean corrected = lines.stream().anyMatch(it -> it.before() != null);
        return lines.stream()
                .filter(it -> !corrected || it.before() != null || it.key().equals("grounds"))
                .filter(it -> !repeatsTitle(it, lines))
                .toList();
    }

    /** A changed reference, such as the firm, is shown by the titles of the two records. */
    private AuditEntryFormatter.Line named(AuditEntryFormatter.Line line) {
        String before = line.before();
        if (before == null || Ids.find(line.after()).isEmpty()) {
            return line;
        }
        Map<UUID, String> titles =
                lookup.titles(AuditNames.ids(before + " " + line.after()).toList());
        String after = AuditNames.withNames(line.after(), titles);
        return new AuditEntryFormatter.Line(
                line.key(), line.label(), AuditNames.withNames(before, titles), after, AuditNames.isIds(after));
    }

    private static boolean repeatsTitle(AuditEntryFormatter.Line line, List<AuditEntryFormatter.Line> lines) {
        return line.key().equals(Annulments.TITLE)
                && lines.stream()
                        .anyMatch(
                                it -> !it.key().equals(line.key()) && it.after().equals(line.after()));
    }
}
