package org.hito.publication.network;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to the addresses of other communities and their last fetched data. */
@Component
class NeighbourTable {

    private static final Rows<Neighbour> ROW = Rows.of(Neighbour.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    NeighbourTable(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    List<Neighbour> all() {
        return jdbc.sql("SELECT * FROM publication_neighbour ORDER BY named_at, id")
                .query(ROW)
                .list();
    }

    Optional<Neighbour> find(UUID id) {
        return jdbc.sql("SELECT * FROM publication_neighbour WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** Returns false if the address is already stored. */
    boolean add(UUID id, String address, UUID by, Instant at) {
        return jdbc.sql(
                                "INSERT INTO publication_neighbour (id, address, named_by, named_at) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING")
                        .params(id, address, by, Timestamp.from(at))
                        .update()
                == 1;
    }

    void remove(UUID id) {
        jdbc.sql("DELETE FROM publication_neighbour WHERE id = ?").param(id).update();
    }

    /** Claims the next fetch. Returns false if any instance has fetched the community since the given time. */
    boolean claim(UUID id, Instant since, Instant now) {
        return jdbc.sql(
                                "UPDATE publication_neighbour SET asked_at = ? WHERE id = ? AND (asked_at IS NULL OR asked_at < ?)")
                        .params(Timestamp.from(now), id, Timestamp.from(since))
                        .update()
                == 1;
    }

    void storeFetched(UUID id, CommunitySnapshot snapshot, Instant at) {
        jdbc.sql("UPDATE publication_neighbour SET told = ?, told_at = ?, trouble = NULL WHERE id = ?")
                .params(json.writeValueAsString(snapshot), Timestamp.from(at), id)
                .update();
    }

    /** Records a failed fetch. The earlier data and their date remain. */
    void storeFailure(UUID id, String trouble) {
        jdbc.sql("UPDATE publication_neighbour SET trouble = ? WHERE id = ?")
                .params(trouble, id)
                .update();
    }
}
