package org.hito.operation.year;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.platform.NotFound;
import org.hito.platform.ReadOnce;
import org.hito.platform.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Loads and stores operating years. */
@Component
public class Years {

    private static final Rows<Year> ROW = Rows.of(Year.class);
    private static final String SELECT = "SELECT *, year AS number FROM operation_year ";

    private final JdbcClient jdbc;

    Years(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Year get(UUID id) {
        return jdbc.sql(SELECT + "WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.year-not-found"));
    }

    public List<Year> all(Collection<UUID> ids) {
        return ReadOnce.read(new These(Set.copyOf(ids)), () -> jdbc.sql(SELECT + "WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(ROW)
                .list());
    }

    private record These(Set<UUID> years) {}

    /** Newest first. */
    public List<Year> of(UUID initiative) {
        return ReadOnce.read(new Of(initiative), () -> jdbc.sql(SELECT + "WHERE initiative = ? ORDER BY year DESC")
                .param(initiative)
                .query(ROW)
                .list());
    }

    private record Of(UUID initiative) {}

    /** The initiative's previous year. */
    public Optional<Year> before(Year year) {
        return of(year.initiative()).stream()
                .filter(it -> it.number() < year.number())
                .findFirst();
    }

    /** The remarks of the council's latest decision: on this year, or on the previous one if this year has none yet. */
    public Optional<String> lastRemarks(Year year) {
        return Optional.ofNullable(
                year.outcome() == null ? before(year).map(Year::remarks).orElse(null) : year.remarks());
    }

    /** The one that is not closed. */
    Optional<Year> open(UUID initiative) {
        return ReadOnce.read(
                new OpenOf(initiative), () -> jdbc.sql(SELECT + "WHERE initiative = ? AND status <> 'CLOSED'")
                        .param(initiative)
                        .query(ROW)
                        .optional());
    }

    private record OpenOf(UUID initiative) {}

    /** The initiatives that have any year, in any status. */
    Set<UUID> initiatives() {
        return jdbc.sql("SELECT DISTINCT initiative FROM operation_year")
                .query(UUID.class)
                .set();
    }

    /** Returns false if the initiative already has this year or another open one. Of two concurrent calls, only one succeeds. */
    boolean add(Year year) {
        return jdbc.sql(
                                """
                                INSERT INTO operation_year (id, initiative, year, status, first_quarter, begun_at)
                                VALUES (:id, :initiative, :year, :status, :quarter, :at) ON CONFLICT DO NOTHING
                                """)
                        .param("id", year.id())
                        .param("initiative", year.initiative())
                        .param("year", year.number())
                        .param("status", year.status().name())
                        .param("quarter", year.firstQuarter())
                        .param("at", Timestamp.from(year.begunAt()))
                        .update()
                == 1;
    }

    /** Locks the year, changes it and stores it. */
    @Transactional(propagation = Propagation.MANDATORY)
    Year change(UUID id, UnaryOperator<Year> change) {
        Year year = change.apply(jdbc.sql(SELECT + "WHERE id = ? FOR UPDATE")
                .param(id)
                .query(ROW)
                .single());
        jdbc.sql(
                        """
                        UPDATE operation_year SET status = :status, periods = :periods, reported = :reported, rests = :rests, goal = :goal,
                          outcome = :outcome, remarks = :remarks, approved_at = :approved, closed_at = :closed WHERE id = :id
                        """)
                .param("status", year.status().name())
                .param("periods", year.periods())
                .param("reported", year.reported())
                .param("rests", year.rests())
                .param("goal", year.goal())
                .param("outcome", year.outcome() == null ? null : year.outcome().name())
                .param("remarks", year.remarks())
                .param("approved", stamp(year.approvedAt()))
                .param("closed", stamp(year.closedAt()))
                .param("id", id)
                .update();
        return year;
    }

    private static @Nullable Timestamp stamp(@Nullable Instant at) {
        return at == null ? null : Timestamp.from(at);
    }
}
