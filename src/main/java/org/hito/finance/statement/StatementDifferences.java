package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.statement.StatementLedger.Pledge;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the amounts that have changed in the ledger since a financial statement was issued to a funder. */
@Component
public class StatementDifferences {

    /** When a contribution could last have entered a period: it was recorded, corrected, or got an entry older than itself. */
    private record Touched(UUID id, Instant at) {}

    private record Changes(List<StatementDifference> unreported, List<StatementDifference> reported) {}

    private record Key(UUID funder) {}

    private final JdbcClient jdbc;
    private final StatementQueries queries;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;

    StatementDifferences(
            JdbcClient jdbc, StatementQueries queries, InitiativeAccess access, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.queries = queries;
        this.access = access;
        this.calendar = calendar;
    }

    /**
     * The differences that a statement with this scope lists: those of the contributions that it covers and the current user may read,
     * in periods that begin before its end.
     */
    public List<StatementDifference> toReport(UUID funder, StatementScope scope) {
        return readable(funder).unreported().stream()
                .filter(it -> scope.initiative() == null || it.initiative().equals(scope.initiative()))
                .filter(it -> it.from() == null || scope.reaches(it.from()))
                .filter(it -> scope.chosen().isEmpty() || scope.chosen().contains(it.contribution()))
                .toList();
    }

    /** Whether the current user may read an amount of this statement that has changed, even if a later one has reported that. */
    public boolean hasChanged(IssuedStatement statement) {
        Changes changes = readable(statement.organisation());
        return !statement.annulled()
                && Stream.concat(changes.unreported().stream(), changes.reported().stream())
                        .anyMatch(it -> it.statement() == statement.number());
    }

    private Changes readable(UUID funder) {
        return RequestCache.read(new Key(funder), () -> readable(funder, baselines(funder)));
    }

    private Changes readable(UUID funder, List<ReportedFigures> issued) {
        if (issued.isEmpty()) {
            return new Changes(List.of(), List.of());
        }
        List<UUID> readable = access.bindWithoutSeats(
                        jdbc.sql("SELECT id FROM initiative_view i WHERE id = ANY (:ids) AND " + InitiativeAccess.SEEN))
                .param(
                        "ids",
                        issued.stream().flatMap(it -> it.initiatives().stream()).toArray(UUID[]::new))
                .query((row, n) -> row.getObject("id", UUID.class))
                .list();
        return new Changes(
                compare(funder, issued, readable),
                issued.stream()
                        .flatMap(it -> it.reported().stream())
                        .filter(it -> readable.contains(it.initiative()))
                        .toList());
    }

    /** All differences in one initiative that no statement has reported, regardless of the current user. */
    List<StatementDifference> unreported(UUID funder, UUID initiative) {
        return compare(funder, baselines(funder), List.of(initiative));
    }

    private List<StatementDifference> compare(UUID funder, List<ReportedFigures> issued, List<UUID> initiatives) {
        if (initiatives.isEmpty()) {
            return List.of();
        }
        List<Pledge> pledges = queries.pledgesIn(funder, initiatives);
        StatementLedger statementLedger = queries.ledger(
                pledges,
                pledges.stream().map(Pledge::project).filter(Objects::nonNull).collect(Collectors.toSet()));
        List<Touched> touched = touched(pledges);
        List<StatementDifference> found = new ArrayList<>();
        for (ReportedFigures statement : issued) {
            Map<StatementFigure.Key, StatementFigure> known = statement.known(issued);
            known.values().removeIf(it -> !initiatives.contains(it.initiative()));
            List<Pledge> covered = covered(statement, known.keySet(), pledges, touched);
            found.addAll(
                    statement.compare(known, StatementFigure.of(statementLedger.accounts(covered, statement.scope()))));
        }
        return found;
    }

    /**
     * A pledge that the statement did not list belongs to it only if it entered the period afterwards. This leaves out the pledges
     * that a merge of organisations has brought.
     */
    private static List<Pledge> covered(
            ReportedFigures statement, Set<StatementFigure.Key> known, List<Pledge> pledges, List<Touched> touched) {
        Set<UUID> ids = Stream.concat(
                        known.stream().map(StatementFigure.Key::contribution),
                        touched.stream()
                                .filter(it -> !it.at().isBefore(statement.at()))
                                .map(Touched::id))
                .collect(Collectors.toSet());
        return pledges.stream()
                .filter(it -> statement.initiatives().contains(it.initiative()))
                .filter(it -> statement.chosen().isEmpty()
                        ? ids.contains(it.id())
                        : statement.chosen().contains(it.id()))
                .toList();
    }

    private List<Touched> touched(List<Pledge> pledges) {
        return jdbc.sql("""
                        SELECT id, greatest(promised_at,
                          (SELECT max(at) FROM contribution_change WHERE contribution = c.id AND kind = 'CORRECTED'),
                          (SELECT max(m.recorded_at) FROM finance_movement m WHERE m.contribution = c.id
                             AND m.day < coalesce(c.pledged_on, (c.promised_at AT TIME ZONE ?)::date))) AS at
                        FROM contribution c WHERE id = ANY (?)
                        """)
                .param(calendar.zone().getId())
                .param(pledges.stream().map(Pledge::id).toArray(UUID[]::new))
                .query(Rows.of(Touched.class))
                .list();
    }

    private List<ReportedFigures> baselines(UUID funder) {
        return jdbc
                .sql("SELECT * FROM finance_statement it WHERE organisation = ? AND %s ORDER BY number"
                        .formatted(IssuedStatements.NOT_ANNULLED))
                .param(funder)
                .query(Rows.of(ReportedFigures.class))
                .list()
                .stream()
                .map(it -> it.lacksOutstanding() ? it.withOutstanding(outstandingInFile(it)) : it)
                .toList();
    }

    private Map<UUID, BigDecimal> outstandingInFile(ReportedFigures statement) {
        Map<UUID, BigDecimal> amounts = new HashMap<>();
        jdbc.sql("""
SELECT (account ->> 'id')::uuid, (account ->> 'outstanding')::numeric
FROM finance_statement s JOIN finance_statement_file f ON f.statement = s.id AND f.format = 'JSON',
  jsonb_array_elements(convert_from(f.content, 'UTF8')::jsonb -> 'contributions') account
WHERE s.number = ?
""").param(statement.number()).query(row -> {
            amounts.put(row.getObject(1, UUID.class), row.getBigDecimal(2));
        });
        return amounts;
    }
}
