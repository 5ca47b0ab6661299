package org.hito.workflow.task.pending;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.event.InitiativeAnnulled;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.Audience;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Stores and lists the notifications shown in the task list. A notification needs no action and blocks nothing. */
@Component
public class InAppNotifications {

    private static final TypeReference<Map<String, Object>> ARGS = new TypeReference<>() {};

    /**
     * @param event its text is {@code notice.<event>} in i18n, whose placeholders are the keys of {@code args}
     * @param args may include {@code path}, the page that it is about if that is not the initiative's page
     */
    public record InAppNotification(
            UUID id,
            String event,
            Map<String, Object> args,
            @Nullable UUID initiative,
            Instant at) {

        /** Returns the page that it links to, or null. */
        public @Nullable String path() {
            Object path = args.get("path");
            return path != null ? path.toString() : initiative == null ? null : "/initiatives/" + initiative;
        }
    }

    /** Notifications of these events remain until they are withdrawn. All others expire with age. */
    private static final String[] LASTING = {
        "initiative.delayed", "council.condition-due", "council.condition-lapsed", "council.review-due"
    };

    /** The argument with the id of a task. Such a notification disappears when that task is completed or cancelled. */
    public static final String WHILE_OPEN = "whileOpen";

    private static final String STANDING = """
            CASE WHEN n.until IS NULL THEN n.at > :news OR n.event = ANY (:lasting) ELSE n.until > :now END
              AND NOT (n.event = ANY (:lasting)
                AND EXISTS (SELECT 1 FROM initiative_view i WHERE i.id = n.initiative AND i.status = 'ON_HOLD' OFFSET 0))
              AND (strpos(n.args, '"whileOpen":') = 0
                 OR (SELECT t.state = 'OPEN' FROM inbox_task t WHERE t.id = n.args::jsonb ->> 'whileOpen'))
            AND NOT EXISTS (SELECT 1 FROM inbox_notice_dismissed d WHERE d.notice = n.id AND d.person = :person)
            """;

    /** Reads each key's notifications, newest first, until there are enough. */
    private static final String OF_KEYS = firstOf("unnest(:keys) AS held (key)", "n.key = held.key", "true");

    /**
     * For a person in too many teams or groups to list, reads each role's notifications until enough of them are the
     * person's.
     */
    private static final String OF_ROLES = firstOf(
            "unnest(:roles) AS held (role)", "split_part(n.key, '@', 1) = held.role", Audience.HELD.formatted("n.key"));

    /**
     * Sorts before filtering. The null limit keeps the two steps apart and makes PostgreSQL expect an early end, so that it
     * uses the index instead of sorting all rows.
     */
    private static String firstOf(String held, String of, String mine) {
        return """
               SELECT first.id FROM %s CROSS JOIN LATERAL (
                 SELECT n.id FROM (SELECT * FROM inbox_notice n WHERE %s ORDER BY at DESC, id LIMIT (SELECT NULL::int)) AS n
                 WHERE %s AND %s ORDER BY n.at DESC, n.id LIMIT :limit) AS first
               """.formatted(held, of, mine, STANDING);
    }

    private static final Duration NEWS = Duration.ofDays(30);

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Audience audience;
    private final CurrentUser currentUser;
    private final Clock clock;

    InAppNotifications(JdbcClient jdbc, JsonMapper json, Audience audience, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.audience = audience;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** @param keys the recipients, as {@code role@holder}: see {@link #key} */
    @Transactional
    public void put(Collection<String> keys, String event, Map<String, Object> args, @Nullable UUID initiative) {
        put(keys, event, args, initiative, null);
    }

    /** @param until when the notification expires */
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
     * Adds a notification about a dated event, replacing earlier ones about the same page.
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

    /**
     * Withdraws an outdated notification from all recipients.
     *
     * @param args the arguments that identify it
     */
    @Transactional
    public void withdraw(String event, @Nullable UUID initiative, Map<String, String> args) {
        jdbc.sql("""
                        DELETE FROM inbox_notice
                        WHERE event = :event AND initiative IS NOT DISTINCT FROM :initiative::uuid AND args::jsonb @> :args::jsonb
                        """)
                .param("event", event)
                .param("initiative", initiative)
                .param("args", json.writeValueAsString(args))
                .update();
    }

    /** Withdraws one recipient's notification about a page. */
    @Transactional
    public void withdraw(String key, String event, String path) {
        jdbc.sql("DELETE FROM inbox_notice WHERE key = ? AND event = ? AND args::jsonb ->> 'path' = ?")
                .params(key, event, path)
                .update();
    }

    /** Gives these recipients' notifications about a page a new end, and withdraws those of the others. Dismissals stay. */
    @Transactional
    public void keepOnly(Collection<String> keys, String event, String path, Instant until) {
        jdbc.sql("""
                        WITH gone AS (DELETE FROM inbox_notice WHERE event = :event AND args::jsonb ->> 'path' = :path AND key <> ALL (:keys))
                        UPDATE inbox_notice SET until = :until WHERE event = :event AND args::jsonb ->> 'path' = :path AND key = ANY (:keys)
                        """)
                .param("keys", keys.toArray(String[]::new))
                .param("event", event)
                .param("path", path)
                .param("until", Timestamp.from(until))
                .update();
    }

    /**
     * Withdraws all notifications about a record that has ended.
     *
     * @param path the page that they are about
     */
    @Transactional
    public void withdraw(String path) {
        jdbc.sql("DELETE FROM inbox_notice WHERE args::jsonb ->> 'path' = ?")
                .param(path)
                .update();
    }

    /**
     * Makes these the initiative's only notifications of the event. An existing one is kept, with its date and its
     * dismissals.
     *
     * @param wanted the arguments of each notification
     */
    @Transactional
    public void replace(Collection<String> keys, String event, UUID initiative, List<Map<String, Object>> wanted) {
        List<Map<String, Object>> existing = jdbc.sql("""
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

    /** Deletes the notifications of an annulled initiative. */
    @EventListener
    @Transactional
    public void on(InitiativeAnnulled event) {
        jdbc.sql("DELETE FROM inbox_notice WHERE initiative = ?")
                .param(event.initiative())
                .update();
    }

    /** Deletes all notifications of this event. */
    @Transactional
    public void withdrawAll(String event) {
        jdbc.sql("DELETE FROM inbox_notice WHERE event = ?").param(event).update();
    }

    public static String key(String role, UUID holder) {
        return Audience.key(role, holder);
    }

    /**
     * Returns the current user's undismissed notifications, newest first. Overdue warnings are hidden while their initiative
     * is on hold.
     */
    public List<InAppNotification> mine(int limit) {
        Audience.PersonKeys personKeys = audience.of(currentUser.person());
        return personKeys
                .bind(jdbc.sql("SELECT n.* FROM inbox_notice n WHERE n.id IN (" + OF_KEYS
                        + (personKeys.inMany() ? " UNION ALL " + OF_ROLES : "")
                        + ") ORDER BY n.at DESC, n.id LIMIT :limit"))
                .param("now", Timestamp.from(clock.instant()))
                .param("news", Timestamp.from(clock.instant().minus(NEWS)))
                .param("lasting", LASTING)
                .param("limit", limit)
                .query((row, n) -> new InAppNotification(
                        row.getObject("id", UUID.class),
                        row.getString("event"),
                        json.readValue(row.getString("args"), ARGS),
                        row.getObject("initiative", UUID.class),
                        row.getTimestamp("at").toInstant()))
                .list();
    }

    void dismiss(UUID notification) {
        Audience.PersonKeys personKeys = audience.of(currentUser.person());
        int dismissed = personKeys
                .bind(jdbc.sql("""
                        INSERT INTO inbox_notice_dismissed (notice, person)
                        SELECT id, :person FROM inbox_notice WHERE id = :notice AND %s
                        ON CONFLICT (notice, person) DO UPDATE SET person = excluded.person
                        """.formatted(personKeys.to("key"))))
                .param("notice", notification)
                .update();
        if (dismissed == 0) {
            throw new NotFound("problem.notice-not-found");
        }
    }
}
