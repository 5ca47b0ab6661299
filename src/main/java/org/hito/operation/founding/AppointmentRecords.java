package org.hito.operation.founding;

import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.operation.OperationAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record types and audit events for setting up an initiative's organisation: its director's appointment,
 * advisers and working groups.
 */
@Component
class AppointmentRecords implements RecordDeclaration {

    private final AuditedRows rows;

    AppointmentRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("founding", "operation_founding")
                .parts("operation_appointment")
                .readableBy(READERS)
                .events(
                        OperationAuditEvents.ADVISERS_NAMED,
                        SharedAuditEvents.DIRECTOR_APPOINTED,
                        OperationAuditEvents.GROUPS_FOUNDED)
                .processes(READERS, "founding")
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        "initiative",
                        Set.of(SharedAuditEvents.DIRECTOR_APPOINTED),
                        List.of(),
                        List.of("person", "profile", "since", "until"),
                        Match.EACH,
                        rows.of("/initiatives/{id}", "initiative", """
                        SELECT initiative, person, to_jsonb(profile)::text AS "profile:json", since, until FROM operation_appointment
                        """)),
                founded(
                        Set.of(
                                OperationAuditEvents.ADVISERS_NAMED,
                                SharedAuditEvents.DIRECTOR_APPOINTED,
                                OperationAuditEvents.GROUPS_FOUNDED),
                        List.of("founded"),
                        "done_at < opened_at + interval '1 second'"),
                // Something that already existed when its founding was opened counts as founded at that moment.
                founded(
                                Set.of(
                                        OperationAuditEvents.ADVISERS_NAMED,
                                        SharedAuditEvents.DIRECTOR_APPOINTED,
                                        OperationAuditEvents.GROUPS_FOUNDED),
                                List.of("founded"),
                                "done_at < opened_at - interval '1 second'")
                        .alwaysEntered(),
                founded(Founded.ADVISERS, OperationAuditEvents.ADVISERS_NAMED),
                founded(Founded.DIRECTION, SharedAuditEvents.DIRECTOR_APPOINTED),
                founded(Founded.GROUPS, OperationAuditEvents.GROUPS_FOUNDED),
                gone(Founded.ADVISERS, OperationAuditEvents.ADVISERS_NAMED),
                gone(Founded.DIRECTION, SharedAuditEvents.DIRECTOR_APPOINTED),
                gone(Founded.GROUPS, OperationAuditEvents.GROUPS_FOUNDED));
    }

    /** A founding needs an audit entry, unless the thing already existed when the founding was opened. */
    private Comparison founded(Founded thing, String event) {
        return founded(
                        Set.of(event),
                        List.of(),
                        "thing = '%s' AND done_at >= opened_at + interval '1 second'".formatted(thing))
                .alwaysEntered();
    }

    /** A completed founding must keep its row, unless the initiative's imported phase was corrected later. */
    private Comparison gone(Founded thing, String event) {
        return new Comparison(
                        "initiative",
                        Set.of(event, SharedAuditEvents.INITIATIVE_STANDING_CORRECTED),
                        List.of(),
                        List.of("foundedAt"),
                        Match.COPY,
                        rows.of("/initiatives/{id}", "initiative", """
                                SELECT i.id AS initiative, NULL::text AS "foundedAt" FROM initiative i
                                WHERE NOT EXISTS (SELECT 1 FROM operation_founding f WHERE f.initiative = i.id AND f.thing = '%s')
                                """.formatted(thing)),
                        (told, at) -> told.equals(SharedAuditEvents.INITIATIVE_STANDING_CORRECTED) ? UNTOLD : at)
                .since("foundedAt");
    }

    private Comparison founded(Set<String> events, List<String> ids, String which) {
        return new Comparison(
                        "initiative",
                        events,
                        ids,
                        List.of("foundedAt"),
                        Match.COPY,
                        rows.of(
                                "/initiatives/{id}",
                                "initiative",
                                "SELECT initiative, thing AS founded, done_at AS \"foundedAt\" FROM operation_founding WHERE "
                                        + which))
                .since("foundedAt");
    }
}
