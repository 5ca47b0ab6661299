package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.LoggedVersions;
import org.hito.audit.record.RecordTypes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Says what audit entries changed, from what to what. Most hold both values. Money is corrected by a new version, so its values come
 * from the entries that recorded the two versions. It redacts nothing, and is for auditors only.
 */
@Component
public class EntryChanges {

    /** An absent value is empty. */
    public record ChangedValue(String label, String before, String after) {
        public String line() {
            return label + ": " + (before.isEmpty() ? "—" : before) + " → " + (after.isEmpty() ? "—" : after);
        }
    }

    static final String REPLACED_BY = "replacedBy";

    private static final String ANNULLED = "annulled";

    private final History history;
    private final AuditEntryFormatter formatter;
    private final RecordTypes types;

    EntryChanges(History history, AuditEntryFormatter formatter, RecordTypes types) {
        this.history = history;
        this.formatter = formatter;
        this.types = types;
    }

    /** Loads the versions for all these entries together. */
    public Function<HistoryEntry, List<ChangedValue>> in(List<HistoryEntry> entries) {
        List<LoggedVersions> declared = types.all(LoggedVersions.class);
        List<String> ids = entries.stream()
                .flatMap(it -> versionIds(it, declared))
                .distinct()
                .toList();
        List<HistoryEntry> versions = ids.isEmpty()
                ? List.of()
                : history.mentioning(
                        entries.stream().map(HistoryEntry::stream).distinct().toList(),
                        declared.stream().flatMap(it -> it.events().stream()).toList(),
                        ids);
        return entry -> formatter
                .changedLines(declared.stream()
                        .flatMap(it -> withBothValues(it, entry, versions).stream())
                        .findFirst()
                        .orElse(entry))
                .stream()
                .map(it -> new ChangedValue(it.label(), Objects.toString(it.before(), ""), it.after()))
                .toList();
    }

    private static Stream<String> versionIds(HistoryEntry entry, List<LoggedVersions> declared) {
        return data(entry).get(REPLACED_BY) != null
                ? Stream.of(ANNULLED, REPLACED_BY).map(entry::text).filter(it -> !it.isEmpty())
                : declared.stream().filter(LoggedVersions::keepsId).flatMap(it -> it.recordOf(entry).stream());
    }

    private static Optional<HistoryEntry> withBothValues(
            LoggedVersions type, HistoryEntry entry, List<HistoryEntry> versions) {
        if (type.keepsId()) {
            return type.recordOf(entry).stream()
                    .flatMap(id -> versionsOf(type, id, versions))
                    .filter(it -> it.seq() < entry.seq())
                    .reduce((earlier, later) -> later)
                    .map(it -> compared(it, entry, type.values()));
        }
        // Early releases logged a payment without its id. The annulment repeats its amount and concept.
        HistoryEntry before =
                versionsOf(type, entry.text(ANNULLED), versions).findFirst().orElse(entry);
        return versionsOf(type, entry.text(REPLACED_BY), versions)
                .findFirst()
                .map(after -> compared(before, after, type.values()));
    }

    private static Stream<HistoryEntry> versionsOf(LoggedVersions type, String id, List<HistoryEntry> versions) {
        return versions.stream()
                .filter(it -> type.recordOf(it).filter(id::equals).isPresent());
    }

    private static HistoryEntry compared(HistoryEntry before, HistoryEntry after, Set<String> keys) {
        Map<String, @Nullable Object> now = new HashMap<>(data(after));
        now.keySet().removeIf(it -> !keys.contains(it) || !data(before).containsKey(it));
        return after.with(Map.of("before", data(before), "after", now));
    }

    private static Map<String, @Nullable Object> data(HistoryEntry entry) {
        return Objects.requireNonNullElse(entry.data(), Map.of());
    }
}
