package org.hito.spreadsheet.upload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The progress of each user's running import. It is held in memory, because the import's transaction is not committed yet. */
@Component("runningImports")
public class ImportProgress {

    private static final int BATCH = 1_000;

    private final Map<UUID, Task> running = new ConcurrentHashMap<>();
    private final CurrentUser currentUser;

    ImportProgress(CurrentUser currentUser) {
        this.currentUser = currentUser;
    }

    /** The current user's running import. */
    public Optional<Task> mine() {
        return Optional.ofNullable(running.get(currentUser.person()));
    }

    /** @throws StateConflict while another import of the user is running, as after a double click */
    public Task begin(String fileName) {
        Task task = new Task(currentUser.person(), fileName);
        Task other = running.putIfAbsent(task.person, task);
        if (other != null) {
            throw StateConflict.harmless("problem.import-running");
        }
        return task;
    }

    /** Like {@link #begin}, for work that may run in parallel. Only the first task of a user is shown. */
    public Task track(String fileName) {
        Task task = new Task(currentUser.person(), fileName);
        running.putIfAbsent(task.person, task);
        return task;
    }

    public final class Task implements AutoCloseable {

        private final UUID person;
        private final String fileName;
        private final AtomicInteger done = new AtomicInteger();
        private volatile int total;

        private Task(UUID person, String fileName) {
            this.person = person;
            this.fileName = fileName;
        }

        public String fileName() {
            return fileName;
        }

        /** Null until the number of steps is known. */
        public @Nullable Integer percent() {
            int steps = total;
            return steps == 0 ? null : (int) Math.min(100, 100L * done.get() / steps);
        }

        public void expect(int steps) {
            total = steps;
        }

        public void reach(int percent) {
            expect(100);
            done.set(percent);
        }

        public void advance(int steps) {
            done.addAndGet(steps);
        }

        /** Processes a list in batches, and advances by one step for each item. */
        public <T> void inBatches(List<T> items, Consumer<List<T>> work) {
            for (int from = 0; from < items.size(); from += BATCH) {
                List<T> batch = items.subList(from, Math.min(from + BATCH, items.size()));
                work.accept(batch);
                advance(batch.size());
            }
        }

        @Override
        public void close() {
            running.remove(person, this);
        }
    }
}
