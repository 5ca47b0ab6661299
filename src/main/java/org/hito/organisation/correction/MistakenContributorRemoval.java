package org.hito.organisation.correction;

import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.RecordTypes;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.merge.ParticipantRemoval;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Removes an organisation from an initiative's participants if it was listed only because of a pledged contribution
 * that was entered by mistake.
 */
@Component
public class MistakenContributorRemoval {

    private final JdbcClient jdbc;
    private final RecordTypes types;
    private final ParticipantRemoval participantRemoval;
    private final AuditLog auditLog;

    MistakenContributorRemoval(
            JdbcClient jdbc, RecordTypes types, ParticipantRemoval participantRemoval, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.types = types;
        this.participantRemoval = participantRemoval;
        this.auditLog = auditLog;
    }

    /** Does nothing if the organisation takes part, or another record of the initiative refers to it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(UUID initiative, UUID organisation, String grounds) {
        Optional<String> name = jdbc.sql(
                        "SELECT name FROM actor WHERE initiative = ? AND organisation = ? AND NOT joined LIMIT 1 FOR UPDATE")
                .params(initiative, organisation)
                .query(String.class)
                .optional();
        if (name.isEmpty()
                || participantRemoval.hasRecords(initiative, organisation)
                || hasOtherRecords(initiative, organisation)) {
            return;
        }
        participantRemoval.remove(initiative, organisation);
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OrganisationAuditEvents.LEFT_OUT)
                .with("organisation", organisation.toString())
                .with("name", name.get())
                .with("grounds", grounds));
    }

    /** {@link ParticipantRemoval} has looked at the contributions that still count. */
    private boolean hasOtherRecords(UUID initiative, UUID organisation) {
        return types.all(OrganisationColumn.class).stream()
                .filter(it -> !OrganisationRows.TABLES.contains(it.table())
                        && !it.table().equals("contribution"))
                .anyMatch(it -> jdbc.sql(
                                "SELECT EXISTS (SELECT 1 FROM %s it WHERE it.%s = ? AND to_jsonb(it) ->> 'initiative' = ?)"
                                        .formatted(it.table(), it.column()))
                        .params(organisation, initiative.toString())
                        .query(Boolean.class)
                        .single());
    }
}
