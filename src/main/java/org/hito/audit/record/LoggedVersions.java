package org.hito.audit.record;

import java.util.Optional;
import java.util.Set;
import org.hito.audit.HistoryEntry;

/**
 * Declares audit entries that hold a whole version of a record instead of the values before and after a change. The auditor's
 * lists find what changed by comparing two versions.
 *
 * @param ids the fields in which such an entry may have the record's id
 * @param values the fields whose changes are shown
 * @param keepsId false if a correction annuls the record and enters a new one
 */
public record LoggedVersions(Set<String> events, Set<String> ids, Set<String> values, boolean keepsId)
        implements Aspect {

    /** Each entry replaces the previous one with the same id. */
    public static LoggedVersions ofSameRecord(Set<String> events, String id, String... values) {
        return new LoggedVersions(events, Set.of(id), Set.of(values), true);
    }

    /** An annulment names the record and its replacement, which have one entry each. */
    public static LoggedVersions ofReplacedRecord(Set<String> events, Set<String> ids, String... values) {
        return new LoggedVersions(events, ids, Set.of(values), false);
    }

    /** The id of the record of which this entry is a version, if it is one. */
    public Optional<String> recordOf(HistoryEntry entry) {
        return events.contains(entry.event())
                ? ids.stream().map(entry::text).filter(it -> !it.isEmpty()).findFirst()
                : Optional.empty();
    }
}
