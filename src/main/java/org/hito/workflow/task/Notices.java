package org.hito.workflow.task;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.InitiativeAnnulled;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Things to know in the inbox, with nothing to do; a notice stops nothing. */
@Component
public class Notices {

    private static final TypeReference<Map<String, Object>> ARGS = new TypeReference<>() {};

    /**
     * @param event its sentence is {@code notice.<event>} in i18n, placeholders are keys of {@code args}
     * @param args {@code path} among them is the page that it is about, if that is not the page of the initiative
     */
    public record Notice(UUID id, String event, Map<String, Object> args, @Nullable UUID initiative, Instant at) {

        /** Where it leads, or null. */
        public @Nullable String path() {
            Object path = args.get("path");
            return path != null ? path.toString() : initiative == null ? null : "/initiatives/" + initiative;
        }
    }

    /** What these tell of lasts until whoever has put them takes them back. Any other one is news, and news grows old. */
    private static final String[] LASTING = {
        "initiative.delayed", "council.condition-due", "council.condition-lapsed", "council.review-due"
    };

    private static final String STANDING =
            """
            CASE WHEN n.until IS NULL THEN n.at > :news OR n.event = ANY (:lasting) ELSE n.until > :now END
              AND NOT (n.event = ANY (:lasting)
                AND EXISTS (SELECT 1 FROM initiative_view i WHERE i.id = n.initiative AND i.status = 'ON_HOLD' OFFSET 0))
              AND NOT EXISTS (SELECT 1 FROM inbox_notice_dismissed d WHERE d.notice = n.id AND d.person = :person)
            """;

    /** Each key goes through its notices, the newest first, until there are enough of them. */
    private static final String OF_KEYS = firstOf("unnest(:keys) AS held (key)", "n.key = held.key", "true");

    /** Where teams or groups are too many to name, each role does until enough of them are the person's. */
    private static final String OF_ROLES = firstOf(
            "unnest(:roles) AS held (role)", "split_part(n.key, '@', 1) = held.role", Audience.HELD.formatted("n.key"));

    /**
     * They are in their order before anything else is asked of them; a limit that is none keeps the two apart,
     * and lets PostgreSQL expect an early end, so that it follows the index instead of sorting them all.
     */
    private static String firstOf(String held, String of, String mine) {
        return """
               SELECT first.id FROM %s CROSS JOIN LATERAL (
                 SELECT n.id FROM (SELECT * FROM inbox_notice n WHERE %s ORDER BY at DESC, id LIMIT (SELECT NULL::int)) AS n
                 WHERE %s AND %s ORDER BY n.at DESC, n.id LIMIT :limit) AS first
               """
                .formatted(held, of, mine, STANDING);
    }

    private static final Duration NEWS = Duration.ofDays(30);

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Audience audience;
    private final CurrentActor currentActor;
    private final Clock clock;

    Notices(JdbcClient jdbc, JsonMapper json, Audience audience, CurrentActor currentActor, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.audience = audience;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** @param keys whom it is for, as {@code role@holder}: see {@link #key} */
    @Transactional
    public void put(Collection<String> keys, String event, Map<String, Object> args, @Nullable UUID initiative) {
        put(keys, event, args, initiative, null);
    }

    /** @param until when its matter has passed and the notice goes by itself */
    private void put(
            Collection<String> keys,
            String event,
            Map<String, Object> args,
            @Nullable UUID initiative,
            @Nullable Instant until) {
        for (String key : keys) {
            jdbc.sql(
                            "INSERT INTO inbox_notice (id, key, event, args, initiative, at, until) VALUES (:id, :key, :event, :args, :initiative, :at, :until)")
                    .param("id", UUID.randomUUID())
                    .param("key", key)
                    .param("event", event)
                    .param("args", json.writeValueAsString(args))
                    .param("initiative", initiative)
                    .param("at", Timestamp.from(clock.instant()))
                    .param("until", until == null ? null : Timestamp.from(until))
                    .update();
        }
    }

    /**
     * Tells the latest of something that comes to pass on a day; what was told of it before goes.
     *
     * @param path the page that it is about
     */
    @Transactional
    public void putLatest(Collection<String> keys, String event, Map<String, Object> args, String path, Instant until) {
        jdbc.sql("DELETE FROM inbox_notice WHERE key = ANY (?) AND args::jsonb ->> 'path' = ?")
                .params(keys.toArray(String[]::new), path)
                .update();
        Map<String, Object> all = new HashMap<>(args);
        all.put("path", path);
        put(keys, event, all, null, until);
    }

    /** Takes back what no longer holds, from whoever it was for. @param args those by which it is known */
    @Transactional
    public void withdraw(String event, @Nullable UUID initiative, Map<String, String> args) {
        jdbc.sql(
                        """
                        DELETE FROM inbox_notice
                        WHERE event = :event AND initiative IS NOT DISTINCT FROM :initiative::uuid AND args::jsonb @> :args::jsonb
                        """)
                .param("event", event)
                .param("initiative", initiative)
                .param("args", json.writeValueAsString(args))
                .update();
    }

    /** Takes back all that was told of a thing which is over. @param path the page that it is about */
    @Transactional
    public void withdraw(String path) {
        jdbc.sql("DELETE FROM inbox_notice WHERE args::jsonb ->> 'path' = ?")
                .param(path)
                .update();
    }

    /**
     * Makes these the initiative's only notices of the event. One that exists already is kept, with its date and its dismissals.
     *
     * @param wanted the arguments of each notice
     */
    @Transactional
    public void replace(Collection<String> keys, String event, UUID initiative, List<Map<String, Object>> wanted) {
        List<Map<String, Object>> existing = jdbc.sql(
                        """
                        WITH gone AS (
                          DELETE FROM inbox_notice WHERE key = ANY (:keys) AND event = :event
                            AND initiative = :initiative AND args::jsonb <> ALL (:wanted::jsonb[]))
                        SELECT args FROM inbox_notice WHERE key = ANY (:keys) AND event = :event
                          AND initiative = :initiative
                        """)
                .param("keys", keys.toArray(String[]::new))
                .param("event", event)
                .param("initiative", initiative)
                .param("wanted", wanted.stream().map(json::writeValueAsString).toArray(String[]::new))
                .query((row, n) -> json.readValue(row.getString("args"), ARGS))
                .list();
        wanted.stream().filter(it -> !existing.contains(it)).forEach(args -> put(keys, event, args, initiative));
    }

    /** Nothing about an annulled initiative is news any more. */
    @EventListener
    @Transactional
    public void on(InitiativeAnnulled event) {
        jdbc.sql("DELETE FROM inbox_notice WHERE initiative = ?")
                .param(event.initiative())
                .update();
    }

    /** Deletes all notices of this event. */
    @Transactional
    public void withdrawAll(String event) {
        jdbc.sql("DELETE FROM inbox_notice WHERE event = ?").param(event).update();
    }

    public static String key(String role, UUID holder) {
        return Audience.key(role, holder);
    }

    /** Notices for the acting person that were not dismissed, newest first. Nothing is overdue while its initiative rests. */
    public List<Notice> mine(int limit) {
        Audience.Answers answers = audience.of(currentActor.person());
        return answers.bind(jdbc.sql("SELECT n.* FROM inbox_notice n WHERE n.id IN (" + OF_KEYS
                        + (answers.inMany() ? " UNION ALL " + OF_ROLES : "")
                        + ") ORDER BY n.at DESC, n.id LIMIT :limit"))
                .param("now", Timestamp.from(clock.instant()))
                .param("news", Timestamp.from(clock.instant().minus(NEWS)))
                .param("lasting", LASTING)
                .param("limit", limit)
                .query((row, n) -> new Notice(
                        row.getObject("id", UUID.class),
                        row.getString("event"),
                        json.readValue(row.getString("args"), ARGS),
                        row.getObject("initiative", UUID.class),
                        row.getTimestamp("at").toInstant()))
                .list();
    }

    void dismiss(UUID notice) {
        Audience.Answers answers = audience.of(currentActor.person());
        int dismissed = answers.bind(jdbc.sql(
                        """
                        INSERT INTO inbox_notice_dismissed (notice, person)
                        SELECT id, :person FROM inbox_notice WHERE id = :notice AND %s
                        ON CONFLICT (notice, person) DO UPDATE SET person = excluded.person
                        """
                                .formatted(answers.to("key"))))
                .param("notice", notice)
                .update();
        if (dismissed == 0) {
            throw new NotFound("problem.notice-not-found");
        }
    }
}
