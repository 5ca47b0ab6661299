package org.hito.organisation.sheet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.hito.identity.People;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;

/**
 * How far the file of each person is while it is read or comes into the register. It is known where the work is done: what is not
 * committed yet is in no table.
 */
@Component
public class ImportProgress {

    private static final int STEP = 1_000;

    private final Map<UUID, UnderWay> files = new ConcurrentHashMap<>();
    private final People people;

    ImportProgress(People people) {
        this.people = people;
    }

    /** @param done of {@code total} steps; as many when only the end is missing */
    public record UnderWay(String fileName, int done, int total) {}

    /** One's own file, if one is under way. */
    public Optional<UnderWay> mine() {
        return Optional.ofNullable(files.get(people.current().id()));
    }

    /**
     * A file begins; whoever begins it ends it too. How much there is to do is told once it is known.
     *
     * @throws StateMoved while another one, or the same sent again, is under way
     */
    Running begin(String fileName) {
        Running running = new Running(people.current().id());
        UnderWay other = files.putIfAbsent(running.person, new UnderWay(fileName, 0, 1));
        if (other != null) {
            throw StateMoved.slip("problem.actor-import-under-way", other.fileName());
        }
        return running;
    }

    final class Running implements AutoCloseable {

        private final UUID person;

        private Running(UUID person) {
            this.person = person;
        }

        void of(int total) {
            files.computeIfPresent(person, (id, it) -> new UnderWay(it.fileName(), 0, total));
        }

        void did(int more) {
            files.computeIfPresent(
                    person,
                    (id, it) -> new UnderWay(it.fileName(), Math.min(it.done() + more, it.total()), it.total()));
        }

        /** Whatever there was to do up to here, it is done. */
        void at(int done) {
            files.computeIfPresent(person, (id, it) -> new UnderWay(it.fileName(), done, it.total()));
        }

        /** Works through a long list and tells how far it is. */
        <T> void each(List<T> all, Consumer<List<T>> work) {
            for (int from = 0; from < all.size(); from += STEP) {
                List<T> some = all.subList(from, Math.min(from + STEP, all.size()));
                work.accept(some);
                did(some.size());
            }
        }

        @Override
        public void close() {
            files.remove(person);
        }
    }
}
