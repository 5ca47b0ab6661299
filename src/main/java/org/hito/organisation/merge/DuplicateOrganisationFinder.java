package org.hito.organisation.merge;

import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ServiceHistory;
import org.hito.platform.AsOfTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Finds pairs of organisations that may be duplicates. */
@Component
public class DuplicateOrganisationFinder {

    private static final int PAIRS = 100;
    private static final int AT_ONCE = 100;

    private final JdbcClient jdbc;
    private final Organisations organisations;
    private final ServiceHistory services;
    private final ContributionHistory contributions;

    DuplicateOrganisationFinder(
            JdbcClient jdbc, Organisations organisations, ServiceHistory services, ContributionHistory contributions) {
        this.jdbc = jdbc;
        this.organisations = organisations;
        this.services = services;
        this.contributions = contributions;
    }

    /**
     * @param one the proposed survivor: the one with a tax id or, if both or neither have one, with more records
     * @param likeness the similarity of the names, from 0 to 1
     */
    public record Pair(UUID one, String oneName, UUID other, String otherName, double likeness) {}

    /** @param waiting how many organisations are not compared yet */
    public record Progress(long waiting, long all) {

        public int percent() {
            return (int) (100 * (all - waiting) / Math.max(1, all));
        }
    }

    /** Compares one batch of the waiting organisations, small enough for a page request. */
    @Transactional
    public Progress compareSome() {
        organisations.requireEditor();
        compare();
        return jdbc.sql("""
                        SELECT waiting, CASE WHEN waiting = 0 THEN 0 ELSE (SELECT count(*) FROM organisation) END AS "all"
                        FROM (SELECT count(DISTINCT organisation) AS waiting FROM organisation_uncompared) AS left_over
                        """).query(Progress.class).single();
    }

    /** Compares all waiting organisations and returns the hundred most similar pairs. */
    public List<Pair> all() {
        organisations.requireEditor();
        int compared;
        do {
            compared = compare();
        } while (compared == AT_ONCE);
        return pairs();
    }

    private int compare() {
        if (AsOfTime.read() != null) {
            // Comparing stores its results, and the past is read-only.
            return 0;
        }
        return jdbc.sql("SELECT organisations_compare(?)")
                .param(AT_ONCE)
                .query(Integer.class)
                .single();
    }

    /**
     * The hundred most similar pairs found so far: names that differ only in their legal form, and nearly equal names of
     * organisations without a tax id.
     */
    public List<Pair> pairs() {
        organisations.requireEditor();
        return jdbc.sql("""
                        WITH likest AS (
                          SELECT one, other, round(likeness::numeric, 2)::float8 AS likeness
                          FROM organisation_alike ORDER BY organisation_alike.likeness DESC, one, other LIMIT :pairs
                        ), weighed AS (
                          SELECT id, name, (tax_id IS NOT NULL)::int AS known,
                            (SELECT count(*) FROM actor a WHERE a.organisation = o.id)
                            + (SELECT count(*) FROM (%s) c WHERE c.organisation = o.id)
                            + (SELECT count(*) FROM (%s) d WHERE d.organisation = o.id)
                            + (SELECT count(*) FROM enrolment e WHERE e.organisation = o.id) AS records
                          FROM organisation o WHERE id IN (SELECT one FROM likest UNION SELECT other FROM likest)
                        )
                        SELECT CASE WHEN swap THEN other ELSE one END AS one, CASE WHEN swap THEN other_name ELSE one_name END AS one_name,
                          CASE WHEN swap THEN one ELSE other END AS other, CASE WHEN swap THEN one_name ELSE other_name END AS other_name,
                          likeness
                        FROM (SELECT l.*, a.name AS one_name, b.name AS other_name, (b.known, b.records) > (a.known, a.records) AS swap
                          FROM likest l JOIN weighed a ON a.id = l.one JOIN weighed b ON b.id = l.other) AS ordered
                        ORDER BY likeness DESC, one_name COLLATE "es-x-icu", one, other
                        """.formatted(contributions.contributionsQuery(), services.deliveriesQuery()))
                .param("pairs", PAIRS)
                .query(Pair.class)
                .list();
    }
}
