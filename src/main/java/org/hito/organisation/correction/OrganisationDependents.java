package org.hito.organisation.correction;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.RecordTypes;
import org.hito.identity.erasure.RetentionHolds;
import org.hito.initiative.TeamAccess;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the records that prevent the annulment of an organisation. It describes only those that the current user may read. */
@Component
class OrganisationDependents {

    /** A row that refers to the organisation. */
    record Use(String type, @Nullable UUID id, @Nullable UUID initiative) {}

    private static final int ROWS_PER_COLUMN = 5;
    private static final String USES = """
            (SELECT '%s' AS type, (to_jsonb(it) ->> 'id')::uuid AS id, (to_jsonb(it) ->> 'initiative')::uuid AS initiative
             FROM %s it WHERE it.%s = ANY (:ids) AND ((to_jsonb(it) ->> 'id')::uuid = ANY (:ignored)) IS NOT TRUE LIMIT %d)
            """;

    private final JdbcClient jdbc;
    private final RecordTypes types;
    private final AnnullableRecordLoader records;
    private final ObjectProvider<OrganisationUses> uses;
    private final TeamAccess team;
    private final MessageSource messages;
    private final RetentionHolds holds;
    private final ObjectProvider<AnnulledOrganisationReferences> annulled;

    OrganisationDependents(
            JdbcClient jdbc,
            RecordTypes types,
            AnnullableRecordLoader records,
            ObjectProvider<OrganisationUses> uses,
            TeamAccess team,
            MessageSource messages,
            RetentionHolds holds,
            ObjectProvider<AnnulledOrganisationReferences> annulled) {
        this.jdbc = jdbc;
        this.types = types;
        this.records = records;
        this.uses = uses;
        this.team = team;
        this.messages = messages;
        this.holds = holds;
        this.annulled = annulled;
    }

    /** @param ids of the organisation and of the duplicates that were merged into it */
    List<Dependent> of(UUID organisation, UUID[] ids, List<UUID> initiatives) {
        UUID[] own = readable(initiatives);
        List<Dependent> found = new ArrayList<>(mentions(organisation, ids, own));
        rows(ids).forEach(it -> found.add(describe(it, organisation)));
        if (own.length < initiatives.size() || hasContactOfOtherTeam(ids)) {
            found.add(unnamed(organisation, "organisation.dependent.other-team"));
        }
        if (hasContactOnHold(ids)) {
            found.add(unnamed(organisation, "organisation.dependent.hold"));
        }
        return found.stream().distinct().toList();
    }

    /** Whether {@link #of} would find any. */
    boolean exist(UUID organisation, UUID[] ids, List<UUID> initiatives) {
        UUID[] own = readable(initiatives);
        return own.length < initiatives.size()
                || hasContactOfOtherTeam(ids)
                || !rows(ids).isEmpty()
                || !mentions(organisation, ids, own).isEmpty()
                || hasContactOnHold(ids);
    }

    private UUID[] readable(List<UUID> initiatives) {
        return initiatives.stream().filter(team::readsConfidential).toArray(UUID[]::new);
    }

    private List<Dependent> mentions(UUID organisation, UUID[] ids, UUID[] initiatives) {
        List<Dependent> found = new ArrayList<>();
        String[] terms = terms(ids);
        uses.forEach(it -> found.addAll(it.of(organisation, terms, initiatives)));
        found.addAll(commitments(ids, initiatives));
        return found;
    }

    private String[] terms(UUID[] ids) {
        return jdbc.sql("""
                        SELECT unnest(former_names || name::text || id::text) FROM organisation WHERE id = ANY (:ids)
                        UNION ALL SELECT name FROM actor WHERE organisation = ANY (:ids)
                        """).param("ids", ids).query(String.class).list().toArray(String[]::new);
    }

    private List<Dependent> commitments(UUID[] ids, UUID[] initiatives) {
        return jdbc.sql("""
                        SELECT c.id, c.initiative, c.description FROM actor_commitment c JOIN actor a ON a.id = c.actor
                        WHERE a.organisation = ANY (?) AND c.initiative = ANY (?) AND NOT c.dropped ORDER BY c.position
                        """)
                .params(ids, initiatives)
                .query((row, n) -> new Dependent(
                        "commitment",
                        row.getObject("id", UUID.class),
                        text("organisation.dependent.commitment") + ": " + row.getString("description"),
                        "/initiatives/" + row.getString("initiative") + "/commitments"))
                .list();
    }

    private boolean hasContactOfOtherTeam(UUID[] ids) {
        return jdbc
                .sql("SELECT DISTINCT recorded_for FROM actor_contact"
                        + " WHERE organisation = ANY (?) AND recorded_for IS NOT NULL AND erased_at IS NULL")
                .param(ids)
                .query(UUID.class)
                .list()
                .stream()
                .anyMatch(it -> !team.readsConfidential(it));
    }

    private boolean hasContactOnHold(UUID[] ids) {
        List<UUID> contacts = jdbc.sql("SELECT id FROM actor_contact WHERE organisation = ANY (?)")
                .param(ids)
                .query(UUID.class)
                .list();
        return !contacts.isEmpty() && !holds.on(contacts).isEmpty();
    }

    private List<Use> rows(UUID[] ids) {
        String sql = types.all().stream()
                .flatMap(type -> type.all(OrganisationColumn.class).stream()
                        .filter(it -> !OrganisationRows.TABLES.contains(it.table()))
                        .map(it -> USES.formatted(type.name(), it.table(), it.column(), ROWS_PER_COLUMN)))
                .collect(Collectors.joining(" UNION ALL "));
        return jdbc.sql(sql)
                .param("ids", ids)
                .param(
                        "ignored",
                        annulled.stream().flatMap(it -> it.of(ids).stream()).toArray(UUID[]::new))
                .query(Rows.of(Use.class))
                .list();
    }

    /** Even the kind of a record is confidential outside its team: it can reveal a need or a debt. */
    private Dependent describe(Use use, UUID organisation) {
        UUID id = use.id();
        UUID initiative = use.initiative();
        if (id == null || initiative == null || !team.readsConfidential(initiative)) {
            return unnamed(organisation, "organisation.dependent.other");
        }
        String kind = text("record-type." + use.type(), "audit.record." + use.type(), "organisation.dependent.other");
        return records.types().stream()
                .flatMap(it -> records.find(it.type(), id).stream())
                .findFirst()
                .map(it -> new Dependent(it.type(), id, kind + ": " + it.title(), it.page()))
                .orElseGet(() -> new Dependent(use.type(), id, kind, "/actors/" + organisation));
    }

    private Dependent unnamed(UUID organisation, String key) {
        return new Dependent("other", organisation, text(key), "/actors/" + organisation);
    }

    private String text(String... keys) {
        return messages.getMessage(new DefaultMessageSourceResolvable(keys), LocaleContextHolder.getLocale());
    }
}
