package org.hito.organisation.merge;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.RecordTypes;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The SQL that redirects references to an organisation to its survivor in a merge. */
@Component
class MergeTable {

    private final JdbcClient jdbc;
    private final RecordTypes types;

    MergeTable(JdbcClient jdbc, RecordTypes types) {
        this.jdbc = jdbc;
        this.types = types;
    }

    /** Locks both rows in id order, so that concurrent merges of the same organisations cannot deadlock. */
    void lock(UUID one, UUID other) {
        jdbc.sql("SELECT id FROM organisation WHERE id = ANY (?) ORDER BY id FOR UPDATE")
                .param(new UUID[] {one, other})
                .query(UUID.class)
                .list();
    }

    /** Redirects all references to the survivor, and returns the number of rows by table. */
    Map<String, Integer> move(UUID merged, UUID survivor) {
        fold(merged, survivor);
        Map<String, Integer> moved = new LinkedHashMap<>();
        for (OrganisationColumn it : movedColumns()) {
            int rows = jdbc.sql("UPDATE %1$s SET %2$s = ? WHERE %2$s = ?".formatted(it.table(), it.column()))
                    .params(survivor, merged)
                    .update();
            if (rows > 0) {
                moved.merge(it.table(), rows, Integer::sum);
            }
        }
        jdbc.sql("""
                        UPDATE organisation_identity SET organisation = :survivor WHERE organisation = :merged
                          AND NOT EXISTS (SELECT 1 FROM organisation_identity WHERE organisation = :survivor)
                        """).param("survivor", survivor).param("merged", merged).update();
        jdbc.sql("DELETE FROM organisation_identity WHERE organisation = ?")
                .param(merged)
                .update();
        jdbc.sql("UPDATE organisation SET merged_into = :survivor WHERE id = :merged OR merged_into = :merged")
                .param("survivor", survivor)
                .param("merged", merged)
                .update();
        return moved;
    }

    /** The columns that record types declare as following a merge. */
    List<OrganisationColumn> movedColumns() {
        return types.all(OrganisationColumn.class).stream()
                .filter(OrganisationColumn::followsMerge)
                .toList();
    }

    /** If both are participants of the same initiative, combines them into one with the data and commitments of both. */
    private void fold(UUID merged, UUID survivor) {
        String both = """
                FROM actor gone JOIN actor kept ON kept.initiative = gone.initiative AND kept.organisation = :survivor
                WHERE gone.organisation = :merged
                """;
        for (String statement : List.of(
                "UPDATE actor_commitment c SET actor = twice.kept FROM (SELECT gone.id AS gone, kept.id AS kept " + both
                        + ") AS twice WHERE c.actor = twice.gone",
                """
                UPDATE actor a SET kind = coalesce(a.kind, twice.kind), chain_link = coalesce(a.chain_link, twice.chain_link),
                  size = coalesce(a.size, twice.size), anchor = a.anchor OR twice.anchor,
                  municipality = coalesce(a.municipality, twice.municipality), contact = coalesce(a.contact, twice.contact),
                  why_key = coalesce(a.why_key, twice.why_key), joined = a.joined OR twice.joined
                FROM (SELECT kept.id AS kept, gone.kind, gone.chain_link, gone.size, gone.anchor, gone.municipality, gone.contact, gone.why_key, gone.joined
                """ + both + ") AS twice WHERE a.id = twice.kept",
                "DELETE FROM actor WHERE id IN (SELECT gone.id " + both + ")")) {
            jdbc.sql(statement)
                    .param("merged", merged)
                    .param("survivor", survivor)
                    .update();
        }
    }

    /** The initiatives in which the organisation is a participant. */
    List<UUID> initiatives(UUID organisation) {
        return jdbc.sql("SELECT DISTINCT initiative FROM actor WHERE organisation = ? ORDER BY initiative")
                .param(organisation)
                .query(UUID.class)
                .list();
    }

    /** The organisation's name in each of its initiatives. */
    Map<UUID, String> namesByInitiative(UUID organisation) {
        Map<UUID, String> names = new HashMap<>();
        jdbc.sql("SELECT initiative, name FROM actor WHERE organisation = ?")
                .param(organisation)
                .query(row -> {
                    names.put(row.getObject(1, UUID.class), row.getString(2));
                });
        return names;
    }
}
