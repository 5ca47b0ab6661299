package org.hito.journey;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Audit events and their fields are hashed, so their names and types are permanent. This test compares those that the
 * demonstration writes with a {@link Snapshot}, in which {@code ?} marks a field that only some entries of an event have.
 *
 * <p>The demonstration is played up to today, so its values and a few of its events depend on the date. To compare values as
 * well, run this test before and after a change on the same day and compare the two {@code target/audit-payloads.txt}.
 */
@DemoTest
@AtDepth(Depth.CI)
class AuditPayloadsIT {

    /** How many events of the snapshot the demonstration may leave out on another day. */
    private static final int SEASONAL_EVENTS = 10;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    JsonMapper json;

    private record Entry(String stream, String actorKind, String event, JsonNode data) {}

    /** @param types the JSON types of its values, without null */
    private record Field(boolean optional, Set<String> types) {

        static Field parse(String text) {
            Set<String> types = new TreeSet<>(List.of(text.replace("?", "").split("\\|")));
            types.remove("null");
            return new Field(text.endsWith("?"), types);
        }

        @Override
        public String toString() {
            return (types.isEmpty() ? "null" : String.join("|", types)) + (optional ? "?" : "");
        }
    }

    @Test
    void eventsKeepTheirFieldNamesAndTypes() throws IOException {
        List<Entry> entries = entriesOfTheDemonstration();
        Files.write(
                Path.of("target", "audit-payloads.txt"),
                entries.stream().map(AuditPayloadsIT::normalised).sorted().toList());

        SortedMap<String, Map<String, Field>> actual = new TreeMap<>();
        entries.stream().collect(groupingBy(Entry::event)).forEach((event, its) -> actual.put(event, fields(its)));
        SortedMap<String, String> expected = Snapshot.expected("audit-payloads.txt", actual);

        List<String> differences = new ArrayList<>();
        actual.forEach((event, fields) -> {
            if (expected.containsKey(event)) {
                differences.addAll(differences(event, parse(expected.get(event)), fields));
            }
        });
        assertThat(differences).isEmpty();
        assertThat(expected.keySet())
                .hasSizeGreaterThan(100)
                .filteredOn(event -> !actual.containsKey(event))
                .as("events that are no longer written")
                .hasSizeLessThanOrEqualTo(SEASONAL_EVENTS);
    }

    /** Leaves out the entries that a later start adds. */
    private List<Entry> entriesOfTheDemonstration() {
        return jdbc.sql("""
                        SELECT split_part(stream, ':', 1), e.actor_kind, e.event, v.data
                        FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.xmin::text::bigint <= (SELECT max(xmin::text::bigint) FROM demo_part)
                        """)
                .query((row, n) -> new Entry(
                        row.getString(1), row.getString(2), row.getString(3), json.readTree(row.getString(4))))
                .list();
    }

    private static Map<String, Field> fields(List<Entry> entries) {
        Map<String, Field> fields = new TreeMap<>();
        entries.stream()
                .flatMap(it -> it.data().properties().stream())
                .collect(groupingBy(Map.Entry::getKey))
                .forEach((name, values) -> fields.put(
                        name,
                        new Field(
                                values.size() < entries.size(),
                                values.stream()
                                        .map(Map.Entry::getValue)
                                        .filter(it -> !it.isNull())
                                        .map(it -> it.getNodeType().name().toLowerCase(Locale.ROOT))
                                        .collect(toCollection(TreeSet::new)))));
        return fields;
    }

    private static Map<String, Field> parse(String stored) {
        Map<String, Field> fields = new TreeMap<>();
        for (String field : stored.substring(1, stored.length() - 1).split(", ")) {
            if (!field.isEmpty()) {
                String[] parts = field.split("=");
                fields.put(parts[0], Field.parse(parts[1]));
            }
        }
        return fields;
    }

    private static List<String> differences(String event, Map<String, Field> expected, Map<String, Field> actual) {
        List<String> differences = new ArrayList<>();
        expected.forEach((name, field) -> {
            if (!field.optional() && !actual.containsKey(name)) {
                differences.add("%s has lost %s".formatted(event, name));
            }
        });
        actual.forEach((name, field) -> {
            Field before = expected.get(name);
            if (before == null) {
                differences.add("%s has gained %s".formatted(event, name));
            } else if (!before.types().isEmpty() && !before.types().containsAll(field.types())) {
                differences.add("%s: %s was %s and is %s".formatted(event, name, before, field));
            }
        });
        return differences;
    }

    private static String normalised(Entry entry) {
        return String.join(" ", entry.event(), entry.stream(), entry.actorKind(), normalised(entry.data()));
    }

    /** Sorts arrays too, because many are ordered by random ids. */
    private static String normalised(JsonNode node) {
        if (node.isObject()) {
            return node.properties().stream()
                    .map(it -> masked(it.getKey()) + ":" + normalised(it.getValue()))
                    .sorted()
                    .collect(joining(",", "{", "}"));
        }
        if (node.isArray()) {
            return node.valueStream().map(AuditPayloadsIT::normalised).sorted().collect(joining(",", "[", "]"));
        }
        return masked(node.toString());
    }

    private static String masked(String text) {
        return text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "<id>")
                .replaceAll("\\p{XDigit}{32,}", "<hash>")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+", "<time>")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d", "<date>");
    }
}
