package org.hito.organisation.enrolment;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.organisation.OrganisationAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Reads from the audit log which firm each decided enrolment belongs to, so that the tamper check can detect a changed
 * or deleted row. Two deletions are legitimate: a rejection by the eligibility rules is replaced by the next result,
 * and the enrolment of a firm entered by mistake is deleted with that firm.
 */
final class EnrolmentFirmAuditReader implements Reading {

    static final String FIRM = "organisation";

    private final JdbcClient jdbc;
    private final MergedOrganisationIds mergedOrganisationIds;
    private final Map<String, Set<String>> leftOut = new HashMap<>();

    EnrolmentFirmAuditReader(JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.mergedOrganisationIds = new MergedOrganisationIds(jdbc);
    }

    @Override
    public @Nullable Object of(String event, @Nullable Object firm) {
        return firm != null
                        && (event.equals(OrganisationAuditEvents.FIRM_ADMITTED)
                                || EnrolmentRecords.ENDED.contains(event))
                ? mergedOrganisationIds.of(event, firm)
                : Comparison.UNTOLD;
    }

    /** Skips the enrolments that were deleted with their firm. */
    @Override
    public String called(String stream, String field, String event, Map<String, @Nullable Object> data) {
        return leftOut.computeIfAbsent(stream, this::leftOut).contains(String.valueOf(data.get("enrolment")))
                ? ""
                : field;
    }

    private Set<String> leftOut(String stream) {
        Set<String> gone = new HashSet<>();
        jdbc.sql("""
                        SELECT audit_readable(w.data) ->> 'enrolment' AS enrolment, audit_readable(w.data) ->> 'organisation' AS firm,
                          audit_readable(v.data) ->> 'organisation' AS gone
                        FROM audit_entry l JOIN audit_value v USING (stream, seq)
                          JOIN audit_entry e ON e.stream = l.stream AND e.seq < l.seq AND (e.event LIKE 'actor.firm-%' OR e.event LIKE 'actor.enrolment-%')
                          JOIN audit_value w ON w.stream = e.stream AND w.seq = e.seq
                        WHERE l.stream = ? AND l.event = 'actor.left-out'
                        """).param(stream).query(row -> {
            if (Objects.equals(
                    mergedOrganisationIds.of("", row.getString("firm")),
                    mergedOrganisationIds.of("", row.getString("gone")))) {
                gone.add(String.valueOf(row.getString("enrolment")));
            }
        });
        return gone;
    }
}
