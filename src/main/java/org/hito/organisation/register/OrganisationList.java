package org.hito.organisation.register;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.text.NameNormaliser;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Queries the directory of organisations with filters, paged by name. */
@Component
class OrganisationList {

    private final JdbcClient jdbc;
    private final OrganisationTable table;

    OrganisationList(JdbcClient jdbc, OrganisationTable table) {
        this.jdbc = jdbc;
        this.table = table;
    }

    /** @param contributors whether an initiative's filter also finds those that only contribute to it */
    SqlSource<Organisation> source(OrganisationFilter filter, boolean contributors) {
        String digits = filter.text().replaceAll("[.\\s-]", "");
        String name = ClusterParticipant.normalised(NameNormaliser.typedWithoutLegalForm(filter.text()));
        String longest = SearchPatterns.longest(name);
        return SqlSource.of(
                        jdbc,
                        "SELECT * FROM organisation o WHERE merged_into IS NULL AND ("
                                + (SearchPatterns.isIndexed(longest) ? "name_key LIKE :longest AND " : "")
                                + "name_key LIKE ALL (:words)"
                                + (digits.matches("[0-9]{3,11}")
                                        ? " OR tax_id LIKE :digits || '%' OR :digits LIKE tax_id || '_'"
                                        : "")
                                + ")"
                                + (filter.kind() == null ? "" : " AND kind = :kind")
                                + (filter.size() == null ? "" : " AND size = :size")
                                + (filter.municipality().isBlank()
                                        ? ""
                                        : " AND lower(municipality) = lower(:municipality)")
                                + (filter.initiative() == null
                                        ? ""
                                        : " AND EXISTS (SELECT 1 FROM actor a WHERE a.organisation = o.id AND a.initiative = :initiative AND "
                                                + (contributors ? "true" : ParticipantTable.NO_MERE_CONTRIBUTOR) + ")")
                                + (filter.taxId() == null ? "" : " AND id = CAST(:numbered AS uuid)"),
                        OrganisationTable::row)
                .param("words", SearchPatterns.all(name))
                .param("longest", longest)
                .param("digits", digits)
                .param("kind", name(filter.kind()))
                .param("size", name(filter.size()))
                .param("municipality", filter.municipality().strip())
                .param("initiative", filter.initiative())
                .param("numbered", withTaxId(filter.taxId()))
                .ascending(SortKey.normalised("name_key"));
    }

    /** Null if no organisation has this tax id, or if it is not a valid one. */
    private @Nullable UUID withTaxId(@Nullable String typed) {
        return Optional.ofNullable(typed)
                .flatMap(TaxId::read)
                .filter(TaxId.Typed::hasValidCheckDigit)
                .flatMap(it -> table.byTaxId(it.taxId()))
                .map(Organisation::id)
                .orElse(null);
    }

    /** The distinct municipalities, for a filter. Each takes one index lookup. */
    List<String> municipalities() {
        return jdbc.sql("""
                        WITH RECURSIVE one (key, name, n) AS (
                          (SELECT lower(municipality), municipality, 1 FROM organisation
                            WHERE municipality IS NOT NULL AND merged_into IS NULL ORDER BY lower(municipality), municipality LIMIT 1)
                          UNION ALL
                          SELECT next.key, next.name, n + 1 FROM one CROSS JOIN LATERAL (
                            SELECT lower(o.municipality) AS key, o.municipality AS name FROM organisation o
                            WHERE o.municipality IS NOT NULL AND o.merged_into IS NULL AND lower(o.municipality) > one.key
                            ORDER BY lower(o.municipality), o.municipality LIMIT 1) next
                          WHERE n < 300)
                        SELECT name FROM one ORDER BY n
                        """).query(String.class).list();
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }
}
