package org.hito.operation.founding;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the appointments of directors. They are never changed; a later one supersedes an earlier one. */
@Component
class Appointments {

    private static final Rows<Appointment> ROW = Rows.of(Appointment.class);

    private final JdbcClient jdbc;

    Appointments(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Newest first. */
    List<Appointment> of(UUID initiative) {
        return RequestCache.read(
                new Of(initiative),
                () -> jdbc.sql("SELECT * FROM operation_appointment WHERE initiative = ? ORDER BY recorded_at DESC, id")
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record Of(UUID initiative) {}

    /** The current appointment. */
    public Optional<Appointment> last(UUID initiative) {
        return of(initiative).stream().findFirst();
    }

    void add(Appointment appointment) {
        jdbc.sql("""
                        INSERT INTO operation_appointment (id, initiative, person, profile, since, until, recorded_at)
                        VALUES (:id, :initiative, :person, :profile, :since, :until, :at)
                        """)
                .param("id", appointment.id())
                .param("initiative", appointment.initiative())
                .param("person", appointment.person())
                .param("profile", appointment.profile().toArray(String[]::new))
                .param("since", appointment.since())
                .param("until", appointment.until())
                .param("at", Timestamp.from(appointment.recordedAt()))
                .update();
    }
}
