package org.hito.admin;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditStream;
import org.hito.audit.Checkpoints;
import org.hito.audit.RecordAlarm;
import org.hito.audit.RecordAlarms;
import org.hito.audit.record.AuditBackfill;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Permission;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists the open and resolved alarms about tampering with the audit log or the database records, for administrators and
 * auditors. Templates use it as {@code @solvedAlarms}. Resolved alarms are stored permanently, but each user can
 * dismiss them from their own start page.
 */
@Component("solvedAlarms")
public class SolvedAlarms implements AuditBackfill {

    private static final int FEW = 3;
    private static final String PERSON = "person";
    private static final String UNTIL = "until";

    private final Checkpoints checkpoints;
    private final SearchIndexCheck search;
    private final People people;
    private final JdbcClient jdbc;
    private final RecordAlarms records;

    SolvedAlarms(
            Checkpoints checkpoints, SearchIndexCheck search, People people, JdbcClient jdbc, RecordAlarms records) {
        this.checkpoints = checkpoints;
        this.search = search;
        this.people = people;
        this.jdbc = jdbc;
        this.records = records;
    }

    /** All resolved alarms, most recently resolved first. */
    public List<AuditLogAlarm> all() {
        requireReader();
        return solvedSince(Instant.EPOCH);
    }

    /** The unresolved alarms, newest first. */
    public List<AuditLogAlarm> unresolved() {
        requireReader();
        return checkpoints.alarms().stream()
                .filter(AuditLogAlarm::stands)
                .sorted(Comparator.comparing(AuditLogAlarm::at).reversed())
                .toList();
    }

    /** All alarms about changed records: the open ones, then the resolved ones, each newest first. */
    public List<RecordAlarm> ofRecords() {
        requireReader();
        return records.all().stream()
                .sorted(Comparator.comparing(it -> !it.isOpen()))
                .toList();
    }

    /** The last few alarms about records that have been restored, unless the current user has dismissed them. */
    public List<RecordAlarm> latestOfRecords() {
        List<RecordAlarm> resolved =
                ofRecords().stream().filter(it -> !it.isOpen()).toList();
        if (resolved.isEmpty()) {
            return resolved;
        }
        Instant until = dismissedUntil();
        return resolved.stream()
                .filter(it -> it.resolvedAt() != null && it.resolvedAt().isAfter(until))
                .limit(FEW)
                .toList();
    }

    /** The last few resolved alarms that the current user has not dismissed. */
    public List<AuditLogAlarm> latest() {
        return solvedSince(dismissedUntil()).stream().limit(FEW).toList();
    }

    private Instant dismissedUntil() {
        return jdbc.sql("""
                        SELECT greatest(
                          (SELECT max(at) FROM audit_entry WHERE stream = 'system' AND event = :away AND actor = :person),
                          (SELECT max(CAST(told.data ->> 'until' AS timestamptz)) FROM audit_entry e
                              JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL (SELECT audit_readable(v.data) AS data) told
                            WHERE e.stream = 'system' AND e.event = :before AND told.data ->> 'person' = CAST(:person AS text)))
                        """)
                .param("away", AdminAuditEvents.ALARMS_PUT_AWAY)
                .param("before", AdminAuditEvents.ALARMS_HAD_BEEN_PUT_AWAY)
                .param(PERSON, requireReader().id())
                .query((row, n) -> Optional.ofNullable(row.getTimestamp(1)).map(Timestamp::toInstant))
                .single()
                .orElse(Instant.EPOCH);
    }

    /** Converts the dismissals in the legacy table, one time per person, into audit entries. */
    @Override
    public List<AuditEntry> entries() {
        return jdbc.sql("""
                        SELECT a.person, p.display_name, a.until FROM upkeep_alarms_put_away a JOIN person_view p ON p.id = a.person
                        ORDER BY a.until, a.person
                        """)
                .query((row, n) -> AuditEntry.of(AuditStream.SYSTEM, AdminAuditEvents.ALARMS_HAD_BEEN_PUT_AWAY)
                        .with(PERSON, row.getString(1))
                        .with("name", row.getString(2))
                        .with(UNTIL, row.getTimestamp(3).toInstant().toString()))
                .list();
    }

    private List<AuditLogAlarm> solvedSince(Instant since) {
        return Stream.concat(checkpoints.alarms().stream(), search.resolvedAlarms().stream())
                .filter(it -> it.mended() != null && it.mended().isAfter(since))
                .sorted(Comparator.comparing(AuditLogAlarm::mended).reversed())
                .toList();
    }

    Permission permission() {
        return people.oversight();
    }

    private PersonView requireReader() {
        permission().require();
        return people.current();
    }
}
