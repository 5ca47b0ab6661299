package org.hito.finance.period;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and stores the years whose books an initiative has closed. The caller checks who may see the initiative. */
@Component
public class ClosedYears {

    static final String TYPE = "closed-year";

    private static final Rows<ClosedYear> ROW = Rows.of(ClosedYear.class);

    private final JdbcClient jdbc;

    ClosedYears(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The years that are closed now, oldest first. */
    public List<ClosedYear> of(UUID initiative) {
        return RequestCache.read(
                new Key(initiative),
                () -> jdbc.sql("SELECT * FROM finance_closed_year it WHERE initiative = ? AND %s ORDER BY year"
                                .formatted(Annulments.notAnnulled(TYPE, "it.id")))
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record Key(UUID initiative) {}

    Optional<ClosedYear> find(UUID id) {
        return jdbc.sql("SELECT * FROM finance_closed_year WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    void add(ClosedYear it) {
        jdbc.sql("INSERT INTO finance_closed_year (id, initiative, year, person, at) VALUES (?, ?, ?, ?, ?)")
                .params(it.id(), it.initiative(), it.year(), it.person(), Timestamp.from(it.at()))
                .update();
    }
}
