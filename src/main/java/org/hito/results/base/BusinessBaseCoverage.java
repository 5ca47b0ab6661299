package org.hito.results.base;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Calculates what share of a cluster's firms, according to the newest mercantile register extract, take part in its
 * initiative today. One query covers several initiatives; the caller checks who may see them.
 */
@Component
public class BusinessBaseCoverage {

    /**
     * @param initiative null for all initiatives together, where each firm counts once
     * @param participating the participants that are in the base
     * @param firms the size of the base; zero without an extract
     */
    public record Count(@Nullable UUID initiative, int participants, int participating, int firms) {

        public static final Count NONE = new Count(null, 0, 0, 0);

        /** From 0 to 1, or null without a base. */
        public @Nullable BigDecimal share() {
            return RegisterExtract.share(participating, firms);
        }
    }

    private static final String COUNTS = """
            WITH newest AS (
              SELECT DISTINCT ON (initiative) initiative, nits FROM results_extract
              WHERE initiative = ANY (:initiatives) AND NOT withdrawn ORDER BY initiative, as_of DESC, number DESC),
            listed AS (SELECT initiative, unnest(nits) AS nit FROM newest),
            participant AS (
              SELECT s.initiative, s.organisation, (SELECT tax_id::bigint FROM organisation_view WHERE id = s.organisation) AS nit
              FROM actor_standing s JOIN actor_view a ON a.id = s.actor
              WHERE s.initiative = ANY (:initiatives) AND a.kind = 'FIRM' AND s.standing IN ('PARTICIPANT', 'TO_DECIDE'))
            SELECT coalesce(p.initiative, l.initiative) AS initiative, count(DISTINCT p.organisation)::int AS participants,
              (count(DISTINCT l.nit) FILTER (WHERE p.nit IS NOT NULL))::int AS participating, count(DISTINCT l.nit)::int AS firms
            FROM participant p FULL JOIN listed l ON l.initiative = p.initiative AND l.nit = p.nit
            GROUP BY ROLLUP (coalesce(p.initiative, l.initiative))
            """;

    private final JdbcClient jdbc;

    BusinessBaseCoverage(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The total, and a count for each initiative that has participants or a base. */
    public List<Count> of(Collection<UUID> initiatives) {
        return jdbc.sql(COUNTS)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(Rows.of(Count.class))
                .list();
    }
}
