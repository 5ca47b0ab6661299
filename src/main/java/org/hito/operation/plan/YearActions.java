package org.hito.operation.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the actions of annual plans, in plan order. An action's position is its row in the open progress report, so one that is dropped
 * or annulled leaves a gap until that report is submitted.
 */
@Component
public class YearActions {

    private static final Rows<YearAction> ROW = Rows.of(YearAction.class);

    private final JdbcClient jdbc;

    YearActions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public List<YearAction> of(UUID year) {
        return of(List.of(year)).getOrDefault(year, List.of());
    }

    /** The actions by year. Years without a plan are omitted. */
    public Map<UUID, List<YearAction>> of(Collection<UUID> years) {
        return RequestCache.read(new Of(Set.copyOf(years)), () -> read(years));
    }

    private record Of(Set<UUID> years) {}

    private Map<UUID, List<YearAction>> read(Collection<UUID> years) {
        Map<UUID, List<YearAction>> found = new HashMap<>();
        jdbc.sql(
                        "SELECT *, NULL::numeric AS spent, starts_on AS start, ends_on AS \"end\" FROM operation_action WHERE year = ANY (?)"
                                + " AND dropped_on IS NULL ORDER BY year, position")
                .param(years.toArray(UUID[]::new))
                .query((row, n) -> found.computeIfAbsent(row.getObject("year", UUID.class), year -> new ArrayList<>())
                        .add(ROW.mapRow(row, n)))
                .list();
        return found;
    }

    /** Those that were dropped from the plan, which no other method returns. */
    public List<YearAction> dropped(UUID year) {
        return RequestCache.read(new Dropped(year), () -> readDropped(year));
    }

    private record Dropped(UUID year) {}

    private List<YearAction> readDropped(UUID year) {
        return jdbc.sql(
                        "SELECT *, NULL::numeric AS spent, starts_on AS start, ends_on AS \"end\" FROM operation_action WHERE year = ? AND dropped_on IS NOT NULL ORDER BY dropped_on, name")
                .param(year)
                .query(ROW)
                .list();
    }

    /** The rows of the open progress report. A row is empty if its action has left the plan since the last report. */
    public List<Optional<YearAction>> reportRows(UUID year) {
        Map<UUID, YearAction> plan = of(year).stream().collect(Collectors.toMap(YearAction::id, it -> it));
        List<Optional<YearAction>> rows = new ArrayList<>();
        jdbc.sql("SELECT id, position FROM operation_action WHERE year = ? AND position >= 0 ORDER BY position")
                .param(year)
                .query(row -> {
                    while (rows.size() < row.getInt("position")) {
                        rows.add(Optional.empty());
                    }
                    rows.add(Optional.ofNullable(plan.get(row.getObject("id", UUID.class))));
                });
        return rows;
    }

    /** Closes the gaps, after a progress report. The caller has locked the year. */
    public void renumber(UUID year) {
        jdbc.sql("""
        UPDATE operation_action a SET position = next.position
        FROM (SELECT id, CASE WHEN dropped_on IS NULL THEN row_number() OVER (ORDER BY dropped_on IS NOT NULL, position) - 1 ELSE -1 END AS position
              FROM operation_action WHERE year = ?) next
        WHERE a.id = next.id AND a.position <> next.position
        """).param(year).update();
    }

    public void reassign(UUID action, String owner) {
        jdbc.sql("UPDATE operation_action SET owner = ? WHERE id = ?")
                .params(owner, action)
                .update();
    }

    public void drop(UUID action, LocalDate day) {
        jdbc.sql("UPDATE operation_action SET dropped_on = ? WHERE id = ?")
                .params(day, action)
                .update();
    }

    /** Replaces the year's actions. */
    public void plan(UUID year, List<YearAction> actions) {
        jdbc.sql("DELETE FROM operation_action WHERE year = ?").param(year).update();
        for (int position = 0; position < actions.size(); position++) {
            add(year, position, actions.get(position));
        }
    }

    /** Adds an action at a free position. The caller has locked the year. */
    public void add(UUID year, int position, YearAction action) {
        jdbc.sql("""
                        INSERT INTO operation_action (id, year, position, axis, name, deliverable, owner, starts_on, ends_on, waits, waits_for,
                          money, indicator, baseline, progress, status, note)
                        VALUES (:id, :year, :position, :axis, :name, :deliverable, :owner, :start, :end, :waits, :waitsFor,
                          :money, :indicator, :baseline, :progress, :status, :note)
                        """)
                .param("id", action.id())
                .param("year", year)
                .param("position", position)
                .param("axis", action.axis().name())
                .param("name", action.name())
                .param("deliverable", action.deliverable())
                .param("owner", action.owner())
                .param("start", action.start())
                .param("end", action.end())
                .param("waits", action.waits())
                .param("waitsFor", action.waitsFor().toArray(UUID[]::new))
                .param("money", action.money())
                .param("indicator", action.indicator())
                .param("baseline", action.baseline())
                .param("progress", action.progress())
                .param("status", action.status().name())
                .param("note", action.note())
                .update();
    }

    /** Stores an action's dates, predecessors, progress and note. */
    public void change(YearAction action) {
        jdbc.sql("UPDATE operation_action SET starts_on = :start, ends_on = :end, progress = :progress,"
                        + " status = :status, note = :note, waits = :waits, waits_for = :waitsFor WHERE id = :id")
                .param("waits", action.waits())
                .param("waitsFor", action.waitsFor().toArray(UUID[]::new))
                .param("start", action.start())
                .param("end", action.end())
                .param("progress", action.progress())
                .param("status", action.status().name())
                .param("note", action.note())
                .param("id", action.id())
                .update();
    }
}
