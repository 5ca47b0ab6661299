package org.hito.organisation.correction;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.Annulments;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.RecordTypes;
import org.hito.organisation.enrolment.ImportedParticipant;
import org.hito.organisation.enrolment.ParticipantUses;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds which of many imported organisations other records refer to, with one statement for each referring column. */
@Component
class ImportedOrganisationUses implements ParticipantUses {

    /** Their rows describe the organisation itself. Of contacts, only those count that are not annulled. */
    private static final Set<String> OWN_TABLES = Set.of(
            "actor_contact", "organisation", "organisation_activity", "organisation_alike", "organisation_uncompared");

    private static final String CONTACT = Annulments.notAnnulled("contact", "it.id");

    private final JdbcClient jdbc;
    private final ObjectProvider<RecordTypes> types;
    private final ObjectProvider<OrganisationUses> organisationUses;

    ImportedOrganisationUses(
            JdbcClient jdbc, ObjectProvider<RecordTypes> types, ObjectProvider<OrganisationUses> organisationUses) {
        this.jdbc = jdbc;
        this.types = types;
        this.organisationUses = organisationUses;
    }

    /** The organisations to which any record refers. */
    List<UUID> used(UUID[] organisations) {
        Stream<String> queries = Stream.concat(
                columns(OWN_TABLES)
                        .map(it -> "SELECT %2$s FROM %1$s WHERE %2$s = ANY (:ids)".formatted(it.table(), it.column())),
                Stream.of("SELECT organisation FROM actor_contact it WHERE organisation = ANY (:ids) AND " + CONTACT));
        return jdbc.sql(queries.collect(Collectors.joining(" UNION ")))
                .param("ids", organisations)
                .query(UUID.class)
                .list();
    }

    /** A row that names no initiative counts if it is not older than the participant. */
    @Override
    public Set<UUID> used(List<ImportedParticipant> participants, Set<UUID> removed) {
        Stream<String> conditions = Stream.concat(
                columns(OrganisationRows.TABLES).map(it ->
                        """
                                EXISTS (SELECT 1 FROM %s it WHERE it.%s = a.organisation AND %s AND coalesce(
                                  to_jsonb(it) ->> 'initiative' = a.initiative::text,
                                  (to_jsonb(it) ->> 'row_since')::timestamptz >= a.row_since, removed))
                                """.formatted(it.table(), it.column(), it.table().equals("contribution") ? "removed" : "true")),
                Stream.of(
                        "removed AND EXISTS (SELECT 1 FROM actor_commitment WHERE actor = a.id)",
                        "removed AND EXISTS (SELECT 1 FROM actor_contact it WHERE organisation = a.organisation"
                                + " AND recorded_at >= a.row_since AND " + CONTACT + ")"));
        Set<UUID> used = new HashSet<>(jdbc.sql(
                        "SELECT id FROM (SELECT *, id = ANY (:removed) AS removed FROM actor WHERE id = ANY (:ids)) a WHERE "
                                + conditions.collect(Collectors.joining(" OR ")))
                .param("ids", participants.stream().map(ImportedParticipant::id).toArray(UUID[]::new))
                .param("removed", removed.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
        participants.stream()
                .filter(it -> removed.contains(it.id()) && !used.contains(it.id()) && isInDocument(it))
                .forEach(it -> used.add(it.id()));
        return used;
    }

    private boolean isInDocument(ImportedParticipant participant) {
        String[] terms = {participant.organisation().toString(), participant.name()};
        return organisationUses.stream()
                .anyMatch(it -> !it.of(participant.organisation(), terms, new UUID[] {participant.initiative()})
                        .isEmpty());
    }

    private Stream<OrganisationColumn> columns(Set<String> except) {
        return types.getObject().all(OrganisationColumn.class).stream().filter(it -> !except.contains(it.table()));
    }
}
