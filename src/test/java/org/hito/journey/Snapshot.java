package org.hito.journey;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file of {@code key = value} lines in {@code src/test/resources/snapshots}. {@code -Dsnapshot.write=true} rewrites it. */
final class Snapshot {

    private static final Path FOLDER = Path.of("src", "test", "resources", "snapshots");
    private static final String SEPARATOR = " = ";

    private Snapshot() {}

    /** Returns the stored values, after replacing them with {@code actual} if the switch is set. */
    static SortedMap<String, String> expected(String name, SortedMap<String, ?> actual) throws IOException {
        Path file = FOLDER.resolve(name);
        if (Boolean.getBoolean("snapshot.write")) {
            Files.write(file, actual.entrySet().stream().map(Snapshot::line).toList());
        }
        SortedMap<String, String> stored = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            String[] parts = line.split(SEPARATOR, 2);
            stored.put(parts[0], parts[1]);
        }
        return stored;
    }

    private static String line(Map.Entry<String, ?> entry) {
        return entry.getKey() + SEPARATOR + entry.getValue();
    }
}
