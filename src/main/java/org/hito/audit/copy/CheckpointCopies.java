package org.hito.audit.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.audit.CheckpointMade;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Copies checkpoints (signed snapshots of the audit log's hashes) to places where those who control this server cannot
 * remove them: folders on other machines, and HTTP endpoints that store uploads. An unreachable destination gets the
 * missing files at the next run.
 */
@Component
public class CheckpointCopies {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointCopies.class);

    private final List<CheckpointDestination> checkpointDestinations;
    private final Map<CheckpointDestination, Failure> failures = new ConcurrentHashMap<>();

    /** @param target a folder, or only the host of a URL, whose path may contain a secret */
    public record Failure(String target, String reason) {}

    /** @param places folders and URLs that begin with http; another listener handles email addresses */
    CheckpointCopies(@Value("${hito.checkpoints.copies:}") List<String> places) {
        this.checkpointDestinations = places.stream()
                .map(String::strip)
                .filter(it -> !it.isEmpty() && !CheckpointMade.isMail(it))
                .map(CheckpointDestination::of)
                .toList();
    }

    /** The targets that the latest attempt did not reach. */
    public List<Failure> failures() {
        return List.copyOf(failures.values());
    }

    @EventListener
    void on(CheckpointMade made) {
        checkpointDestinations.forEach(it -> send(made.files(), it));
    }

    /** Sends the oldest first, so that a destination with one checkpoint also has all earlier ones. */
    private void send(List<Path> all, CheckpointDestination place) {
        try {
            Deque<Path> missing = new ArrayDeque<>();
            for (Path file : all) {
                if (place.has(name(file), Files.readAllBytes(file))) {
                    break;
                }
                missing.push(file);
            }
            for (Path file : missing) {
                place.put(name(file), Files.readAllBytes(file));
            }
            failures.remove(place);
        } catch (IOException e) {
            failures.put(place, new Failure(place.toString(), reason(e)));
            LOG.warn("Copying checkpoints to {} failed, and is retried in an hour: {}", place, reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String reason(IOException failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }
}
