package org.hito.identity.erasure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.json.JsonMapper;

/**
 * Logs erasures, by id only, to a file outside the database, because a database restored from an older backup does not know
 * of them.
 */
@Component
class ErasureLog {

    private static final Logger LOG = LoggerFactory.getLogger(ErasureLog.class);

    /** @param kind of {@link ErasablePeople} */
    record Line(String kind, UUID id, ErasureReason ground, Instant at) {

        boolean same(Line other) {
            return kind.equals(other.kind) && id.equals(other.id);
        }
    }

    private final Path file;
    private final JsonMapper json;

    ErasureLog(@Value("${hito.data-dir:./data}") Path data, JsonMapper json) {
        this.file = data.toAbsolutePath().normalize().resolve("erasures.jsonl");
        this.json = json;
    }

    /** Appends the line after the current transaction commits. */
    void add(Line line) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                write(line);
            }
        });
    }

    private synchronized void write(Line line) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(
                    file, json.writeValueAsString(line) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.error(
                    "Writing to the erasure log {} failed. Add the erasure of {} {} manually, or a restore may bring the data back",
                    file,
                    line.kind,
                    line.id,
                    e);
        }
    }

    List<Line> read() throws IOException {
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .filter(it -> !it.isBlank())
                        .map(it -> json.readValue(it, Line.class))
                        .toList()
                : List.of();
    }
}
