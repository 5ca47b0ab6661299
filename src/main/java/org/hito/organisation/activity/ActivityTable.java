package org.hito.organisation.activity;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.organisation.OrganisationAuditEvents;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores and logs the activity codes of organisations. */
@Component
class ActivityTable {

    private final JdbcClient jdbc;
    private final AuditLog auditLog;

    ActivityTable(JdbcClient jdbc, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
    }

    /** @param all at most one for each organisation */
    void set(List<OrganisationActivity> all) {
        jdbc.sql("""
                        INSERT INTO organisation_activity (id, revision, main_code, other_codes)
                        SELECT * FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[])
                        ON CONFLICT (id) DO UPDATE
                        SET revision = excluded.revision, main_code = excluded.main_code, other_codes = excluded.other_codes
                        """)
                .param(all.stream().map(OrganisationActivity::organisation).toArray(UUID[]::new))
                .param(all.stream().map(it -> it.revision().name()).toArray(String[]::new))
                .param(all.stream().map(OrganisationActivity::mainCode).toArray(String[]::new))
                .param(all.stream().map(OrganisationActivity::otherCodes).toArray(String[]::new))
                .update();
        all.forEach(
                it -> auditLog.record(OrganisationActivities.TYPE.entry(OrganisationAuditEvents.ACTIVITIES_SET, it)));
    }
}
