package org.hito.platform.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.sql.DirectTableAccess;

/**
 * Lists, for a backup, the files of the audit log's signed checkpoints and their signing key. It also checks that they
 * are the checkpoints that the database has recorded.
 */
@DirectTableAccess("A backup checks its checkpoints before the audit module is running.")
record CheckpointFolder(Path folder, List<Path> files) {

    private static final String KEY = "signing.key";

    /** Checkpoints known only from printed minutes are recorded without a key. */
    private static final String UNKNOWN_KEY = "";

    static CheckpointFolder list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return new CheckpointFolder(folder, List.of());
        }
        try (Stream<Path> files = Files.list(folder)) {
            return new CheckpointFolder(
                    folder,
                    files.filter(it -> it.getFileName().toString().matches("\\d+\\.json|signing\\.key"))
                            .sorted()
                            .toList());
        }
    }

    /** The highest checkpoint number, or 0. */
    long last() {
        return files.stream().mapToLong(CheckpointFolder::number).max().orElse(0);
    }

    /** Why these are not the checkpoints that the database has recorded; empty if they are. */
    Optional<String> mismatch(Connection database) throws SQLException, IOException {
        Map<String, Long> recorded = recorded(database);
        if (recorded.isEmpty()) {
            return Optional.empty();
        }
        if (last() == 0) {
            return Optional.of("%s has no checkpoints, although the database has recorded some".formatted(folder));
        }
        if (!files.contains(folder.resolve(KEY))) {
            return Optional.of("%s lacks %s".formatted(folder, KEY));
        }
        List<String> key = Files.readAllLines(folder.resolve(KEY));
        Long expected = recorded.get(
                recorded.size() == 1 && recorded.containsKey(UNKNOWN_KEY) || key.size() < 2 ? UNKNOWN_KEY : key.get(1));
        if (expected == null) {
            return Optional.of("the checkpoints in %s belong to another installation".formatted(folder));
        }
        return files.stream().anyMatch(it -> number(it) == expected)
                ? Optional.empty()
                : Optional.of("%s lacks checkpoint %d, the last one that the database has recorded"
                        .formatted(folder, expected));
    }

    /** The last number by public key: each instance signs its own checkpoints. */
    private static Map<String, Long> recorded(Connection database) throws SQLException {
        Map<String, Long> last = new HashMap<>();
        try (Statement statement = database.createStatement()) {
            try (ResultSet table = statement.executeQuery("SELECT WHERE to_regclass('audit_checkpoint') IS NOT NULL")) {
                if (!table.next()) {
                    return last;
                }
            }
            try (ResultSet keys =
                    statement.executeQuery("SELECT public_key, max(number) FROM audit_checkpoint GROUP BY 1")) {
                while (keys.next()) {
                    last.put(keys.getString(1), keys.getLong(2));
                }
            }
        }
        return last;
    }

    private static long number(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".json") ? Long.parseLong(name.replace(".json", "")) : 0;
    }
}
