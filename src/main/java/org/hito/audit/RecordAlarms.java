package org.hito.audit;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Logs when a record is found to differ from the audit log, and when it matches again. The alarms are read from those entries, so all
 * instances share them and nobody can remove one by editing a table.
 */
@Component
public class RecordAlarms {

    private static final Logger LOG = LoggerFactory.getLogger(RecordAlarms.class);
    private static final String KEY = "recordAlarm";
    private static final String PATH = "path";

    /** One statement can change a whole table. Further records get their alarm once others are resolved. */
    private static final int MAX_OPEN = 500;

    /** A longer value is logged by its SHA-256. */
    private static final int MAX_VALUE = 500;

    /** An entry that was hidden from the search has an alarm of its own. */
    private static final String SEARCH = "search";

    private final AuditLog auditLog;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final TransactionTemplate transaction;

    RecordAlarms(AuditLog auditLog, JdbcClient jdbc, JsonMapper json, PlatformTransactionManager transactions) {
        this.auditLog = auditLog;
        this.jdbc = jdbc;
        this.json = json;
        // the check that finds a difference may be read-only, or be rolled back
        this.transaction = new TransactionTemplate(transactions);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /** Newest first. */
    public List<RecordAlarm> all() {
        List<RecordAlarm> alarms = new ArrayList<>();
        Map<String, Integer> open = new HashMap<>();
        jdbc.sql("""
                        SELECT e.event, e.at, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = 'system' AND e.event IN (?, ?) ORDER BY e.seq
                        """)
                .params(LogAuditEvents.DIFFERENCE_FOUND, LogAuditEvents.DIFFERENCE_RESOLVED)
                .query(row -> {
                    JsonNode data = parse(row.getString("data"));
                    Instant at = row.getTimestamp("at").toInstant();
                    String key = data.path(KEY).asString("");
                    Integer index = open.remove(key);
                    if (row.getString("event").equals(LogAuditEvents.DIFFERENCE_RESOLVED)) {
                        if (index != null) {
                            alarms.set(index, alarms.get(index).resolved(at));
                        }
                    } else if (!key.isEmpty()) {
                        open.put(key, alarms.size());
                        alarms.add(alarm(data, at));
                    }
                });
        Collections.reverse(alarms);
        return alarms;
    }

    /**
     * Runs a comparison of all records and logs its result. It resolves only alarms that are older than the comparison, which
     * cannot see what is changed while it runs.
     *
     * @param day the earlier day that is compared, or null for the current state
     */
    public List<Difference> compareAll(@Nullable LocalDate day, Supplier<List<Difference>> comparison) {
        Set<String> cleared = open().values().stream()
                .filter(it -> Objects.equals(it.day(), day))
                .map(RecordAlarm::key)
                .collect(Collectors.toCollection(HashSet::new));
        List<Difference> found = comparison.get();
        Map<String, List<Difference>> records = byRecord(found, day);
        cleared.removeAll(records.keySet());
        log(records, day, cleared);
        return found;
    }

    /** Logs what a comparison of some records has changed about the known differences. */
    void update(List<Difference> before, List<Difference> after) {
        Map<String, List<Difference>> records = byRecord(after, null);
        Set<String> known = byRecord(before, null).keySet();
        Set<String> cleared = new HashSet<>(known);
        cleared.removeAll(records.keySet());
        records.keySet().removeAll(known);
        log(records, null, cleared);
    }

    /** A failure to log must not hide the difference from the caller. The next full comparison tries again. */
    private void log(Map<String, List<Difference>> found, @Nullable LocalDate day, Set<String> cleared) {
        if (found.isEmpty() && cleared.isEmpty()) {
            return;
        }
        try {
            transaction.executeWithoutResult(status -> write(found, day, cleared));
        } catch (RuntimeException e) {
            LOG.error("An alarm about a changed record could not be written to the audit log", e);
        }
    }

    private void write(Map<String, List<Difference>> found, @Nullable LocalDate day, Set<String> cleared) {
        // several instances find the same difference
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext(?))")
                .param(LogAuditEvents.DIFFERENCE_FOUND)
                .query(row -> {});
        Map<String, RecordAlarm> open = open();
        for (String key : cleared) {
            RecordAlarm alarm = open.remove(key);
            if (alarm != null) {
                auditLog.record(
                        entry(LogAuditEvents.DIFFERENCE_RESOLVED, key, alarm.kind(), alarm.stream(), alarm.path()));
            }
        }
        found.entrySet().stream()
                .filter(it -> !open.containsKey(it.getKey()))
                .limit(Math.max(0, MAX_OPEN - open.size()))
                .forEach(it -> auditLog.record(found(it.getKey(), it.getValue(), day)));
    }

    private Map<String, RecordAlarm> open() {
        return all().stream()
                .filter(RecordAlarm::isOpen)
                .collect(Collectors.toMap(RecordAlarm::key, it -> it, (newer, older) -> newer, HashMap::new));
    }

    private static Map<String, List<Difference>> byRecord(List<Difference> differences, @Nullable LocalDate day) {
        return differences.stream()
                .filter(it -> !it.kind().equals(SEARCH))
                .collect(Collectors.groupingBy(it -> key(it, day != null), LinkedHashMap::new, Collectors.toList()));
    }

    /** A value that differs on many earlier days has one alarm. */
    private static String key(Difference it, boolean earlier) {
        return sha256(String.join("|", it.kind(), it.stream(), new TreeMap<>(it.ids()) + "|" + earlier));
    }

    private static AuditEntry found(String key, List<Difference> differences, @Nullable LocalDate day) {
        Difference first = differences.get(0);
        return entry(LogAuditEvents.DIFFERENCE_FOUND, key, first.kind(), first.stream(), first.path())
                .with("recordIds", first.ids())
                .with("day", Objects.toString(day, null))
                .with(
                        "differences",
                        differences.stream().map(RecordAlarms::values).toList());
    }

    private static Map<String, @Nullable Object> values(Difference difference) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("field", difference.field());
        values.put("loggedValue", brief(difference.trail()));
        values.put("storedValue", brief(difference.table()));
        return values;
    }

    private static @Nullable String brief(@Nullable String value) {
        return value == null || value.length() <= MAX_VALUE ? value : sha256(value);
    }

    private static String sha256(String text) {
        return DigestUtils.sha256Hex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The sentence names the record's page, or its history if the record was deleted. */
    private static AuditEntry entry(String event, String key, String kind, String stream, @Nullable String page) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with(KEY, key)
                .with("recordKind", kind)
                .with("recordHistory", stream)
                .with(PATH, Objects.requireNonNullElse(page, stream));
    }

    private static RecordAlarm alarm(JsonNode data, Instant at) {
        String kind = data.path("recordKind").asString("");
        String stream = data.path("recordHistory").asString("");
        String path = data.path(PATH).asString("");
        String page = path.startsWith("/") ? path : null;
        String day = text(data.path("day"));
        Map<String, String> ids = new LinkedHashMap<>();
        data.path("recordIds")
                .properties()
                .forEach(it -> ids.put(it.getKey(), it.getValue().asString("")));
        List<Difference> differences = data.path("differences")
                .valueStream()
                .map(it -> new Difference(
                        kind,
                        ids,
                        it.path("field").asString(""),
                        text(it.path("loggedValue")),
                        text(it.path("storedValue")),
                        stream,
                        0,
                        page))
                .toList();
        return new RecordAlarm(data.path(KEY).asString(""), kind, stream, page, day(day), differences, at, null);
    }

    private static @Nullable String text(JsonNode value) {
        return value.isString() ? value.asString() : null;
    }

    /** An entry that was itself changed has an alarm about the log, and must not break this list. */
    private JsonNode parse(String data) {
        try {
            return json.readTree(data);
        } catch (JacksonException changed) {
            return json.missingNode();
        }
    }

    private static @Nullable LocalDate day(@Nullable String text) {
        try {
            return text == null ? null : LocalDate.parse(text);
        } catch (DateTimeParseException changed) {
            return null;
        }
    }
}
