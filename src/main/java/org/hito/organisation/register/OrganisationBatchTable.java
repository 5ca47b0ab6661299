package org.hito.organisation.register;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Batch SQL for the directory of organisations: many rows per statement. */
@Component
class OrganisationBatchTable {

    /** Only the B-tree answers a range. For a list of equal names, the planner may choose the far slower trigram index. */
    private static final String NAMED = """
            (SELECT DISTINCT unnest(CAST(:keys AS text[])) AS key) asked CROSS JOIN LATERAL (
              SELECT * FROM organisation WHERE name_key BETWEEN asked.key AND asked.key OFFSET 0) o
            """;

    private final JdbcClient jdbc;

    OrganisationBatchTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Map<String, String> byTaxIds(Collection<String> digits) {
        return pairs("""
                SELECT numbered.tax_id, o.name FROM organisation numbered JOIN organisation o ON o.id = coalesce(numbered.merged_into, numbered.id)
                WHERE numbered.tax_id = ANY (:keys) ORDER BY numbered.merged_into IS NOT NULL
                """, digits);
    }

    Map<String, String> byNames(Collection<String> normalised) {
        return pairs("SELECT name_key, name FROM " + NAMED, normalised);
    }

    List<Organisation> named(Collection<String> normalised, boolean includeMerged) {
        return jdbc.sql("SELECT o.* FROM " + NAMED + "WHERE :merged OR merged_into IS NULL")
                .param("keys", normalised.toArray(String[]::new))
                .param("merged", includeMerged)
                .query(OrganisationTable::row)
                .list();
    }

    /** The organisations by the digits of their tax ids. A merged one resolves to its survivor. */
    Map<String, Organisation> organisationsByTaxId(Collection<String> digits) {
        Map<String, Organisation> found = new HashMap<>();
        jdbc.sql("""
                        SELECT numbered.tax_id AS asked, o.* FROM organisation numbered
                        JOIN organisation o ON o.id = coalesce(numbered.merged_into, numbered.id)
                        WHERE numbered.tax_id = ANY (?) ORDER BY numbered.merged_into IS NOT NULL
                        """).param(digits.toArray(String[]::new)).query(row -> {
            found.putIfAbsent(row.getString("asked"), OrganisationTable.row(row, 0));
        });
        return found;
    }

    /** {@link OrganisationTable#byName} for many normalised names: the same spelling, or the only match without its legal form. */
    Map<String, Organisation> matching(List<String> names) {
        Map<String, Organisation> found = new HashMap<>();
        jdbc.sql("""
                        SELECT asked.key AS asked, o.* FROM unnest(:keys, :bare) AS asked(key, bare)
                        JOIN organisation o ON o.id = coalesce(
                          (SELECT coalesce(merged_into, id) FROM organisation
                           WHERE replace(name_key, ' ', '') = replace(asked.key, ' ', '')
                           ORDER BY name_key <> asked.key, merged_into IS NOT NULL, registered_at, id LIMIT 1),
                          (SELECT (array_agg(coalesce(merged_into, id)))[1] FROM organisation
                           WHERE firm_bare(name_key) = asked.bare
                           HAVING count(DISTINCT coalesce(merged_into, id)) = 1))
                        """)
                .param("keys", names.toArray(String[]::new))
                .param(
                        "bare",
                        names.stream()
                                .map(it -> NameNormaliser.withoutLegalForm(it).replace(" ", ""))
                                .toArray(String[]::new))
                .query(row -> {
                    found.put(row.getString("asked"), OrganisationTable.row(row, 0));
                });
        return found;
    }

    Map<UUID, Organisation> current(Collection<UUID> ids) {
        Map<UUID, Organisation> found = new HashMap<>();
        jdbc.sql("""
                        SELECT asked.id AS asked, o.* FROM organisation asked
                        JOIN organisation o ON o.id = coalesce(asked.merged_into, asked.id) WHERE asked.id = ANY (?)
                        """).param(ids.toArray(UUID[]::new)).query(row -> {
            found.put(row.getObject("asked", UUID.class), OrganisationTable.row(row, 0));
        });
        return found;
    }

    List<Organisation> unmerged(Collection<UUID> ids) {
        return jdbc.sql("SELECT * FROM organisation WHERE id = ANY (?) AND merged_into IS NULL")
                .param(ids.toArray(UUID[]::new))
                .query(OrganisationTable::row)
                .list();
    }

    /** All names in the directory, by normalised name. */
    Map<String, String> names() {
        Map<String, String> names = new HashMap<>();
        jdbc.sql("SELECT name_key, name FROM organisation WHERE merged_into IS NULL ORDER BY id")
                .query(row -> {
                    names.putIfAbsent(row.getString(1), row.getString(2));
                });
        return names;
    }

    void add(List<Organisation> all, Instant now) {
        jdbc.sql("""
                        INSERT INTO organisation (id, name, name_key, tax_id, kind, size, chain_links, anchor, constituted, municipality, registered_at)
                        SELECT id, name, name_key, tax_id, kind, size, string_to_array(links, ','), anchor, constituted, municipality, :now
                        FROM unnest(CAST(:ids AS uuid[]), :names, :keys, :taxIds, :kinds, :sizes, :links, CAST(:anchors AS boolean[]),
                          CAST(:constituted AS boolean[]), :municipalities)
                          AS t(id, name, name_key, tax_id, kind, size, links, anchor, constituted, municipality)
                        """)
                .param("now", Timestamp.from(now))
                .param("ids", texts(all, it -> it.id().toString()))
                .param("names", texts(all, Organisation::name))
                .param("keys", texts(all, it -> ClusterParticipant.normalised(it.name())))
                .param(
                        "taxIds",
                        texts(all, it -> it.taxId() == null ? null : it.taxId().digits()))
                .param(
                        "kinds",
                        texts(all, it -> it.kind() == null ? null : it.kind().name()))
                .param(
                        "sizes",
                        texts(all, it -> it.size() == null ? null : it.size().name()))
                .param("links", texts(all, OrganisationBatchTable::links))
                .param("anchors", texts(all, it -> String.valueOf(it.anchor())))
                .param(
                        "constituted",
                        texts(all, it -> it.constituted() == null ? null : String.valueOf(it.constituted())))
                .param("municipalities", texts(all, Organisation::municipality))
                .update();
    }

    private Map<String, String> pairs(String sql, Collection<String> keys) {
        Map<String, String> found = new HashMap<>();
        jdbc.sql(sql).param("keys", keys.toArray(String[]::new)).query(row -> {
            found.putIfAbsent(row.getString(1), row.getString(2));
        });
        return found;
    }

    private static String links(Organisation it) {
        return String.join(",", it.chainLinks().stream().map(Enum::name).toList());
    }

    private static @Nullable String[] texts(List<Organisation> all, Function<Organisation, @Nullable String> part) {
        return all.stream().map(part).toArray(String[]::new);
    }
}
