package org.hito.initiative.team;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the history of initiatives' acting directors and successors: who replaced whom, and when. */
@Component
public class DirectorChanges {

    /**
     * @param until the planned last day of an acting director
     * @param ended when the replacement ended; null while it lasts, and for a successor
     */
    public record DirectorChange(
            UUID initiative,
            DirectorChangeKind kind,
            UUID person,
            UUID insteadOf,
            Instant since,
            @Nullable LocalDate until,
            @Nullable Instant ended) {

        boolean covers(UUID acting, Instant at) {
            return kind == DirectorChangeKind.STAND_IN
                    && person.equals(acting)
                    && !at.isBefore(since)
                    && (ended == null || !at.isAfter(ended));
        }
    }

    private static final Rows<DirectorChange> ROW = Rows.of(DirectorChange.class);

    private final JdbcClient jdbc;

    DirectorChanges(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Newest first. */
    public List<DirectorChange> of(UUID initiative) {
        return jdbc.sql("SELECT * FROM initiative_direction WHERE initiative = ? ORDER BY since DESC")
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** The terms of acting directors in these initiatives. Their actions in those terms count as done for the director. */
    public List<DirectorChange> actingDirectorTerms(Collection<UUID> initiatives) {
        return initiatives.isEmpty()
                ? List.of()
                : RequestCache.read(
                        new ActingTermsOf(Set.copyOf(initiatives)),
                        () -> jdbc.sql(
                                        "SELECT * FROM initiative_direction WHERE initiative = ANY (?) AND kind = 'STAND_IN'")
                                .param(initiatives.toArray(UUID[]::new))
                                .query(ROW)
                                .list());
    }

    private record ActingTermsOf(Set<UUID> initiatives) {}

    /** The director for whom the person was acting in the initiative at that moment, if any. */
    public static Optional<UUID> actedFor(List<DirectorChange> standIns, UUID initiative, UUID person, Instant at) {
        return standIns.stream()
                .filter(it -> it.initiative().equals(initiative) && it.covers(person, at))
                .map(DirectorChange::insteadOf)
                .findFirst();
    }

    /** The first director, who registered the initiative. */
    public UUID first(Initiative initiative) {
        return of(initiative.id()).stream()
                .filter(it -> it.kind() == DirectorChangeKind.SUCCESSOR)
                .reduce((later, earlier) -> earlier)
                .map(DirectorChange::insteadOf)
                .orElse(initiative.director());
    }

    /** The initiatives whose acting director's last day has passed. */
    List<UUID> withExpiredActingDirector(LocalDate today) {
        return jdbc.sql("SELECT id FROM initiative WHERE stand_in_until < ? ORDER BY id")
                .param(today)
                .query(UUID.class)
                .list();
    }

    void begin(
            UUID initiative,
            DirectorChangeKind kind,
            UUID person,
            UUID insteadOf,
            Instant since,
            @Nullable LocalDate until) {
        jdbc.sql("""
                        INSERT INTO initiative_direction (id, initiative, kind, person, instead_of, since, until)
                        VALUES (:id, :initiative, :kind, :person, :insteadOf, :since, :until)
                        """)
                .param("id", UUID.randomUUID())
                .param("initiative", initiative)
                .param("kind", kind.name())
                .param("person", person)
                .param("insteadOf", insteadOf)
                .param("since", Timestamp.from(since))
                .param("until", until)
                .update();
    }

    void end(UUID initiative, Instant at) {
        jdbc.sql(
                        "UPDATE initiative_direction SET ended = ? WHERE initiative = ? AND kind = 'STAND_IN' AND ended IS NULL")
                .params(Timestamp.from(at), initiative)
                .update();
    }
}
