package org.hito.operation.year;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Loads and stores operating years. */
@Component
public class OperatingYearRepository {

    private static final Rows<OperatingYear> ROW = Rows.of(OperatingYear.class);
    private static final String SELECT = "SELECT *, year AS number FROM operation_year ";

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final InitiativeLocks locks;

    OperatingYearRepository(JdbcClient jdbc, CommunityCalendar calendar, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.locks = locks;
    }

    public OperatingYear get(UUID id) {
        return jdbc.sql(SELECT + "WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.year-not-found"));
    }

    public List<OperatingYear> all(Collection<UUID> ids) {
        return RequestCache.read(
                new These(Set.copyOf(ids)),
                () -> jdbc.sql(SELECT + "WHERE id = ANY (?)")
                        .param(ids.toArray(UUID[]::new))
                        .query(ROW)
                        .list());
    }

    private record These(Set<UUID> years) {}

    /** Newest first. */
    public List<OperatingYear> of(UUID initiative) {
        return RequestCache.read(
                new Of(initiative),
                () -> jdbc.sql(SELECT + "WHERE initiative = ? ORDER BY year DESC")
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record Of(UUID initiative) {}

    /** The initiative's previous year. */
    public Optional<OperatingYear> before(OperatingYear operatingYear) {
        return of(operatingYear.initiative()).stream()
                .filter(it -> it.number() < operatingYear.number())
                .findFirst();
    }

    /** The remarks of the council's latest decision: on this year, or on the previous one if this year has none yet. */
    public Optional<String> lastRemarks(OperatingYear operatingYear) {
        return Optional.ofNullable(
                operatingYear.outcome() == null
                        ? before(operatingYear)
                                .filter(OperatingYear::reportDecided)
                                .map(OperatingYear::remarks)
                                .orElse(null)
                        : operatingYear.remarks());
    }

    /** Those that are not closed, newest first. There are two while next year is planned ahead. */
    public List<OperatingYear> open(UUID initiative) {
        return of(initiative).stream().filter(OperatingYear::open).toList();
    }

    /** See {@link OperatingYear#running}. */
    public Optional<OperatingYear> running(UUID initiative) {
        return OperatingYear.running(open(initiative), calendar.today());
    }

    /** Whether the year has not begun, and an earlier one is still open. */
    public boolean isAhead(OperatingYear year) {
        return !year.hasBegun(calendar.today())
                && open(year.initiative()).stream().anyMatch(it -> it.number() < year.number());
    }

    /** The open years with this number, of all initiatives. */
    public List<OperatingYear> openIn(int number) {
        return jdbc.sql(SELECT + "WHERE year = ? AND status <> 'CLOSED' ORDER BY id")
                .param(number)
                .query(ROW)
                .list();
    }

    /** Returns false if the initiative already has this year. Of two concurrent calls, only one succeeds. */
    boolean add(OperatingYear operatingYear) {
        return jdbc.sql("""
                                INSERT INTO operation_year (id, initiative, year, status, first_quarter, begun_at)
                                VALUES (:id, :initiative, :year, :status, :quarter, :at) ON CONFLICT DO NOTHING
                                """)
                        .param("id", operatingYear.id())
                        .param("initiative", operatingYear.initiative())
                        .param("year", operatingYear.number())
                        .param("status", operatingYear.status().name())
                        .param("quarter", operatingYear.firstQuarter())
                        .param("at", Timestamp.from(operatingYear.begunAt()))
                        .update()
                == 1;
    }

    /** Keeps out other changes of the year and its plan until the transaction ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    public OperatingYear lock(UUID id) {
        locks.lockOwner("SELECT initiative FROM operation_year WHERE id = :id", id);
        return get(id);
    }

    /** Changes and stores the year under its initiative's lock. */
    @Transactional(propagation = Propagation.MANDATORY)
    public OperatingYear change(UUID id, UnaryOperator<OperatingYear> change) {
        OperatingYear operatingYear = change.apply(lock(id));
        jdbc.sql("""
                        UPDATE operation_year SET status = :status, periods = :periods, reported = :reported, rests = :rests, goal = :goal,
                            first_quarter = :quarter,
                          outcome = :outcome, remarks = :remarks, approved_at = :approved, closed_at = :closed WHERE id = :id
                        """)
                .param("status", operatingYear.status().name())
                .param("periods", operatingYear.periods())
                .param("quarter", operatingYear.firstQuarter())
                .param("reported", operatingYear.reported())
                .param("rests", operatingYear.rests())
                .param("goal", operatingYear.goal())
                .param(
                        "outcome",
                        operatingYear.outcome() == null
                                ? null
                                : operatingYear.outcome().name())
                .param("remarks", operatingYear.remarks())
                .param("approved", stamp(operatingYear.approvedAt()))
                .param("closed", stamp(operatingYear.closedAt()))
                .param("id", id)
                .update();
        return operatingYear;
    }

    private static @Nullable Timestamp stamp(@Nullable Instant at) {
        return at == null ? null : Timestamp.from(at);
    }
}
