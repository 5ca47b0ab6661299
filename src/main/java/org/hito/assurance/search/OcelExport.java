package org.hito.assurance.search;

import java.io.Writer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.history.AuditLogBrowser;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Exports the audit log as an object-centric event log (OCEL 2.0, JSON) for process mining tools. Each entry is an event,
 * and the initiative, body, projects, people and documents that it mentions are its objects. Events are streamed first,
 * followed by the objects.
 */
@Component
public class OcelExport {

    private static final String PERSON = "person";

    /** OCEL requires seconds, and pm4py ignores offsets, so every time is UTC and has the same length. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** The object type of an id in an entry's data, by its key. */
    private static final Map<String, String> THINGS = Map.ofEntries(
            Map.entry("body", "body"),
            Map.entry("condition", "condition"),
            Map.entry("contribution", "contribution"),
            Map.entry("document", "document"),
            Map.entry("enrolment", "enrolment"),
            Map.entry("finding", "finding"),
            Map.entry("holder", PERSON),
            Map.entry("initiative", "initiative"),
            Map.entry("item", "item"),
            Map.entry("minutes", "minutes"),
            Map.entry("need", "need"),
            Map.entry("organisation", "organisation"),
            Map.entry(PERSON, PERSON),
            Map.entry("project", "project"),
            Map.entry("round", "round"),
            Map.entry("seat", "seat"),
            Map.entry("session", "session"),
            Map.entry("substitute", PERSON),
            Map.entry("task", "task"));

    /**
     * @param initiative the initiative whose history is exported, or null for all streams, which only auditors may read
     * @param to the last day, or null
     */
    public record Query(
            @Nullable UUID initiative,
            @Nullable LocalDate from,
            @Nullable LocalDate to) {}

    /** @param since the time of the object's first event */
    private record LogObject(String type, String id, Instant since) {}

    private final AuditLogBrowser auditLogBrowser;
    private final ChronologicalAuditReader chronologicalAuditReader;
    private final InitiativeHistory history;
    private final AuditNames names;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    OcelExport(
            AuditLogBrowser auditLogBrowser,
            ChronologicalAuditReader chronologicalAuditReader,
            InitiativeHistory history,
            AuditNames names,
            CommunityCalendar calendar,
            JsonMapper json) {
        this.auditLogBrowser = auditLogBrowser;
        this.chronologicalAuditReader = chronologicalAuditReader;
        this.history = history;
        this.names = names;
        this.calendar = calendar;
        this.json = json;
    }

    /** Checks the permission before anything is written. */
    public void mayRead(Query query) {
        readable(query);
    }

    public void write(Query query, Writer to) {
        Map<String, LogObject> things = new LinkedHashMap<>();
        Map<String, Set<String>> types = new TreeMap<>();
        // never closed, so that an interrupted export does not look complete
        JsonGenerator out = json.createGenerator(to);
        out.writeStartObject();
        out.writeArrayPropertyStart("events");
        entries(query).forEach(it -> event(it, out, things, types));
        out.writeEndArray();
        objects(things, out);
        out.writeArrayPropertyStart("eventTypes");
        types.forEach((name, attributes) -> type(name, attributes, out));
        out.writeEndArray();
        out.writeArrayPropertyStart("objectTypes");
        things.values().stream().map(LogObject::type).distinct().sorted().forEach(it -> type(it, Set.of("name"), out));
        out.writeEndArray();
        out.writeEndObject();
        out.flush();
    }

    /** Oldest first, because pm4py orders events of the same time as the file does. */
    private Stream<HistoryEntry> entries(Query query) {
        UnaryOperator<HistoryEntry> readable = readable(query);
        long last = query.initiative == null ? Long.MAX_VALUE : history.lastListed(query.initiative);
        return chronologicalAuditReader
                .of(new ChronologicalAuditReader.Range(
                        query.initiative == null
                                ? null
                                : AuditStream.initiative(query.initiative).name(),
                        query.from == null ? null : calendar.startOf(query.from),
                        query.to == null ? null : calendar.startOf(query.to.plusDays(1))))
                .filter(it -> it.seq() <= last)
                .map(readable);
    }

    private UnaryOperator<HistoryEntry> readable(Query query) {
        if (query.initiative != null) {
            return history.readable(query.initiative);
        }
        auditLogBrowser.requireAuditor();
        return UnaryOperator.identity();
    }

    private void event(
            HistoryEntry entry, JsonGenerator out, Map<String, LogObject> things, Map<String, Set<String>> types) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        Map<String, String> related = new LinkedHashMap<>();
        relate(
                related,
                things,
                entry,
                entry.stream().replaceFirst(":.*", ""),
                entry.stream().replaceFirst(".*:", ""),
                "in");
        if (entry.actor() != null) {
            relate(related, things, entry, PERSON, entry.actor().toString(), "by");
        }
        Map<String, String> attributes = new TreeMap<>();
        data.forEach((key, value) -> {
            String text = String.valueOf(value);
            if (THINGS.containsKey(key) && Ids.find(text).isPresent()) {
                relate(related, things, entry, THINGS.get(key), text, key);
            } else if (value instanceof String || value instanceof Number || value instanceof Boolean) {
                attributes.put(key, text);
            }
        });
        types.computeIfAbsent(entry.event(), it -> new TreeSet<>()).addAll(attributes.keySet());
        out.writeStartObject();
        out.writeStringProperty("id", entry.stream() + "/" + entry.seq());
        out.writeStringProperty("type", entry.event());
        out.writeStringProperty("time", time(entry.at()));
        out.writeArrayPropertyStart("attributes");
        attributes.forEach((name, value) -> {
            out.writeStartObject();
            out.writeStringProperty("name", name);
            out.writeStringProperty("value", value);
            out.writeEndObject();
        });
        out.writeEndArray();
        out.writeArrayPropertyStart("relationships");
        related.forEach((thing, as) -> {
            out.writeStartObject();
            out.writeStringProperty("objectId", thing);
            out.writeStringProperty("qualifier", as);
            out.writeEndObject();
        });
        out.writeEndArray();
        out.writeEndObject();
    }

    private static void relate(
            Map<String, String> related,
            Map<String, LogObject> things,
            HistoryEntry entry,
            String type,
            String id,
            String as) {
        String thing = type + ":" + id;
        LogObject known = things.get(thing);
        if (known == null || known.since.isAfter(entry.at())) {
            things.put(thing, new LogObject(type, id, entry.at()));
        }
        related.putIfAbsent(thing, as);
    }

    private void objects(Map<String, LogObject> things, JsonGenerator out) {
        Map<UUID, String> known = new HashMap<>();
        List<UUID> ids = things.values().stream()
                .flatMap(it -> Ids.find(it.id).stream())
                .distinct()
                .toList();
        for (int from = 0; from < ids.size(); from += PageLimit.MAX) {
            known.putAll(names.all(Set.copyOf(ids.subList(from, Math.min(ids.size(), from + PageLimit.MAX)))));
        }
        out.writeArrayPropertyStart("objects");
        things.forEach((id, it) -> {
            out.writeStartObject();
            out.writeStringProperty("id", id);
            out.writeStringProperty("type", it.type);
            out.writeArrayPropertyStart("attributes");
            Ids.find(it.id).map(known::get).ifPresent(name -> {
                out.writeStartObject();
                out.writeStringProperty("name", "name");
                out.writeStringProperty("time", time(it.since));
                out.writeStringProperty("value", name);
                out.writeEndObject();
            });
            out.writeEndArray();
            out.writeArrayPropertyStart("relationships");
            out.writeEndArray();
            out.writeEndObject();
        });
        out.writeEndArray();
    }

    private static void type(String name, Set<String> attributes, JsonGenerator out) {
        out.writeStartObject();
        out.writeStringProperty("name", name);
        out.writeArrayPropertyStart("attributes");
        attributes.forEach(it -> {
            out.writeStartObject();
            out.writeStringProperty("name", it);
            out.writeStringProperty("type", "string");
            out.writeEndObject();
        });
        out.writeEndArray();
        out.writeEndObject();
    }

    private static String time(Instant at) {
        return TIME.format(at);
    }
}
