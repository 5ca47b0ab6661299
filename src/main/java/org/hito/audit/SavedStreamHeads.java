package org.hito.audit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The heads (number and hash of the last entry) of audit streams that were saved outside the database, for detecting a
 * rewritten log. If two different hashes were saved for one entry, at most one can match.
 */
final class SavedStreamHeads {

    private static final NavigableMap<Long, Set<String>> NONE = new TreeMap<>();

    private final Map<String, NavigableMap<Long, Set<String>>> noted = new HashMap<>();

    void add(String stream, StreamHead streamHead) {
        noted.computeIfAbsent(stream, name -> new TreeMap<>())
                .computeIfAbsent(streamHead.seq(), seq -> new HashSet<>())
                .add(streamHead.hash());
    }

    Set<String> streams() {
        return noted.keySet();
    }

    boolean fits(String stream, StreamHead found) {
        return noted.getOrDefault(stream, NONE).getOrDefault(found.seq(), Set.of()).stream()
                .allMatch(found.hash()::equals);
    }

    NavigableMap<Long, Set<String>> of(String stream) {
        return noted.getOrDefault(stream, NONE);
    }

    /** The number of the stream's last noted entry. */
    long last(String stream) {
        NavigableMap<Long, Set<String>> seen = noted.getOrDefault(stream, NONE);
        return seen.isEmpty() ? 0 : seen.lastKey();
    }
}
