package org.hito.organisation.merge;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.RecordTypes;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.ServiceHistory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Removes an organisation from an initiative's participants. Callers can first check whether it has records there, such
 * as contributions, that require it to stay.
 */
@Component
public class ParticipantRemoval {

    /** Their rows leave with the participant, describe the organisation itself, or are read by {@link #hasRecords}. */
    private static final Set<String> CHECKED_TABLES =
            Set.of("actor", "actor_contact", "contribution", "enrolment", "organisation", "organisation_identity");

    private final JdbcClient jdbc;
    private final ServiceHistory services;
    private final ContributionHistory contributions;
    private final ObjectProvider<RecordTypes> types;
    private final AuditLog auditLog;

    ParticipantRemoval(
            JdbcClient jdbc,
            ServiceHistory services,
            ContributionHistory contributions,
            ObjectProvider<RecordTypes> types,
            AuditLog auditLog) {
        this.jdbc = jdbc;
        this.services = services;
        this.contributions = contributions;
        this.types = types;
        this.auditLog = auditLog;
    }

    /** Whether it has a commitment, a contribution, a delivered or planned service, or an enrolment proposal there. */
    public boolean hasRecords(UUID initiative, UUID organisation) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM actor_commitment c JOIN actor a ON a.id = c.actor
                            WHERE a.initiative = :initiative AND a.organisation = :organisation AND NOT c.dropped)
                          OR EXISTS (SELECT 1 FROM (%s) c WHERE initiative = :initiative AND organisation = :organisation AND NOT withdrawn)
                          OR EXISTS (SELECT 1 FROM (%s) d WHERE initiative = :initiative AND organisation = :organisation)
                          OR EXISTS (SELECT 1 FROM (%s) r WHERE initiative = :initiative AND organisation = :organisation)
                          OR EXISTS (SELECT 1 FROM enrolment WHERE initiative = :initiative AND organisation = :organisation AND proposed)
                        """.formatted(
                        contributions.contributionsQuery(), services.deliveriesQuery(), services.requestsQuery()))
                .param("initiative", initiative)
                .param("organisation", organisation)
                .query(Boolean.class)
                .single();
    }

    /** Whether it has such records, was added by an imported list, or any other record of the initiative refers to it. */
    public boolean hasAnyPart(UUID initiative, UUID organisation) {
        String imported = """
                SELECT 1 FROM actor a JOIN import_item it ON it.record = a.id
                WHERE a.initiative = :initiative AND a.organisation = :organisation
                  AND NOT EXISTS (SELECT 1 FROM annulment WHERE record = it.batch)
                """;
        String references = types.getObject().all(OrganisationColumn.class).stream()
                .filter(it -> !CHECKED_TABLES.contains(it.table()))
                .map(it ->
                        " UNION ALL SELECT 1 FROM %s it WHERE it.%s = :organisation AND to_jsonb(it) ->> 'initiative' = :id"
                                .formatted(it.table(), it.column()))
                .collect(Collectors.joining());
        return hasRecords(initiative, organisation)
                || jdbc.sql("SELECT EXISTS (" + imported + references + ")")
                        .param("initiative", initiative)
                        .param("id", initiative.toString())
                        .param("organisation", organisation)
                        .query(Boolean.class)
                        .single();
    }

    /** Removes it and writes that to the initiative's history. Does nothing if it is no participant. */
    public void leave(UUID initiative, UUID organisation, String grounds) {
        jdbc.sql("SELECT name FROM actor WHERE initiative = ? AND organisation = ? LIMIT 1")
                .params(initiative, organisation)
                .query(String.class)
                .optional()
                .ifPresent(name -> {
                    remove(initiative, organisation);
                    auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OrganisationAuditEvents.LEFT_OUT)
                            .with("organisation", organisation.toString())
                            .with("name", name)
                            .with("grounds", grounds));
                });
    }

    /**
     * Removes it from the participants, with its verdicts, so that the rules run again if it is named again. Dropped
     * commitments stay on record.
     */
    public boolean remove(UUID initiative, UUID organisation) {
        for (String rest : new String[] {
            "DELETE FROM enrolment WHERE initiative = :initiative AND organisation = :organisation",
            "DELETE FROM organisation_identity WHERE initiative = :initiative AND organisation = :organisation",
            """
            UPDATE actor_commitment SET actor = NULL WHERE actor IN (SELECT id FROM actor WHERE initiative = :initiative AND organisation = :organisation)
            """
        }) {
            jdbc.sql(rest)
                    .param("initiative", initiative)
                    .param("organisation", organisation)
                    .update();
        }
        return jdbc.sql("DELETE FROM actor WHERE initiative = ? AND organisation = ?")
                        .params(initiative, organisation)
                        .update()
                > 0;
    }
}
