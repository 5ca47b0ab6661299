package org.hito.organisation.sheet;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.platform.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Keeps the last file that somebody brought as long as something about it may be mended, so that nobody brings it twice. */
@Component
class BroughtFiles {

    private final JdbcClient jdbc;
    private final People people;
    private final Clock clock;

    BroughtFiles(JdbcClient jdbc, People people, Clock clock) {
        this.jdbc = jdbc;
        this.people = people;
        this.clock = clock;
    }

    record Brought(UUID id, String fileName, byte[] content) {}

    /** In the place of the one before. */
    Brought keep(String fileName, byte[] content) {
        UUID person = people.current().id();
        UUID id = UUID.randomUUID();
        jdbc.sql("DELETE FROM actor_import_file WHERE person = ?").param(person).update();
        jdbc.sql("INSERT INTO actor_import_file (id, person, file_name, content, at) VALUES (?, ?, ?, ?, ?)")
                .params(id, person, fileName, content, Timestamp.from(clock.instant()))
                .update();
        return new Brought(id, fileName, content);
    }

    /** One's own. */
    Brought get(UUID id) {
        return jdbc.sql("SELECT id, file_name, content FROM actor_import_file WHERE id = ? AND person = ?")
                .params(id, people.current().id())
                .query(Brought.class)
                .optional()
                .orElseThrow(() -> new NotFound("problem.actor-import-not-found"));
    }

    void forget(@Nullable UUID id) {
        jdbc.sql("DELETE FROM actor_import_file WHERE id = ?").param(id).update();
    }
}
