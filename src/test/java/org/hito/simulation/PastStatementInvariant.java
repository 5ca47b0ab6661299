package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.text;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Checks that no statement of a past period changes, except through a correction, a backdated entry or a trial's marking. */
final class PastStatementInvariant {

    /** Reopening a project undoes its cancellation, and a row that makes a pledge an application says that it was none. Both are corrections. */
    private static final String EXCUSED = """
            SELECT substr(e.stream, 12) FROM audit_entry e JOIN audit_value v USING (stream, seq), audit_readable(v.data) d
            WHERE e.stream LIKE 'initiative:%' AND e.seq > coalesce((CAST(:heads AS jsonb) ->> e.stream)::bigint, 0)
              AND (e.event ~ '[.-](corrected|annulled|marked-as-trial)$' OR e.event = 'project.reopened'
                OR e.event = 'actor.contribution-changed' AND d ->> 'application' = 'OPEN'
                OR e.event = 'actor.contribution-dropped' AND left(d ->> 'withdrawnAt', 10) <= :day
                OR e.event ~ '(contribution-(received|spent|refunded)|money-spent)$' AND coalesce(d ->> 'day', d ->> 'spentOn') <= :day
                OR e.event IN ('actor.contribution-recorded', 'actor.application-awarded') AND d ->> 'pledgedOn' <= :day
                OR e.event LIKE 'actor.contribution-%' AND d -> 'receivedAs' -> 0 ->> 'day' <= :day)
            """;

    private static final int CHECKS_PER_PERIOD = 4;

    private final Chamber chamber;
    private final JdbcClient jdbc;
    private Map<String, JsonNode> accounts = Map.of();
    private String lastDay = "";
    private String heads = "{}";
    private int checks;

    PastStatementInvariant(Chamber chamber, ApplicationContext context) {
        this.chamber = chamber;
        this.jdbc = context.getBean(JdbcClient.class);
    }

    void check() {
        if (checks > 0) {
            Map<String, JsonNode> now = read();
            Set<String> excused = jdbc.sql(EXCUSED)
                    .param("heads", heads)
                    .param("day", lastDay)
                    .query(String.class)
                    .set();
            assertThat(without(now, excused))
                    .as("the statements up to %s", lastDay)
                    .isEqualTo(without(accounts, excused));
            accounts = now;
        }
        if (checks++ % CHECKS_PER_PERIOD == 0) {
            lastDay = chamber.day(-1);
            accounts = read();
        }
        heads = jdbc.sql("SELECT coalesce(jsonb_object_agg(name, seq), '{}')::text FROM audit_stream")
                .query(String.class)
                .single();
    }

    /** By contribution, because a merge moves one to another funder. */
    private Map<String, JsonNode> read() {
        return jdbc.sql("SELECT DISTINCT organisation::text FROM contribution").query(String.class).list().stream()
                .flatMap(it -> chamber.read("/actors/" + it + "/statement?to=" + lastDay)
                        .path("contributions")
                        .valueStream())
                .collect(Collectors.toMap(it -> text(it, "/id"), it -> it));
    }

    private static Map<String, JsonNode> without(Map<String, JsonNode> accounts, Set<String> initiatives) {
        Map<String, JsonNode> rest = new TreeMap<>(accounts);
        rest.values().removeIf(it -> initiatives.contains(text(it, "/initiative")));
        return rest;
    }
}
