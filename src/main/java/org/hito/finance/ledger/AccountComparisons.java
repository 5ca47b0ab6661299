package org.hito.finance.ledger;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.Annulments;
import org.hito.annulment.batch.ImportBatch;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores each confirmed comparison of an accounting file with a ledger, and says up to which day the two were compared. */
@Component
public class AccountComparisons {

    /**
     * @param batch null if nothing was new
     * @param answers as JSON
     * @param sources the contributions and projects of the file's rows
     * @param firstDay that of its earliest row
     * @param lastDay null if the file proves nothing
     * @param agreed whether no difference was left
     */
    public record ComparedFile(
            UUID initiative,
            @Nullable UUID batch,
            String layout,
            String answers,
            Set<UUID> sources,
            @Nullable LocalDate firstDay,
            @Nullable LocalDate lastDay,
            boolean agreed) {}

    /** @param changed whether an entry up to that day has been recorded, corrected or annulled since */
    record Compared(LocalDate lastDay, boolean agreed, boolean changed) {}

    private static final String IN_FORCE = Annulments.notAnnulled(ImportBatch.TYPE, "c.batch");

    /** The latest comparison of each source. */
    private static final String BY_SOURCE =
            """
SELECT last_day, agreed, EXISTS (
  SELECT 1 FROM finance_movement_entered m
  WHERE m.initiative = latest.initiative AND coalesce(m.contribution, m.project) = latest.source AND m.day <= latest.last_day
    AND (m.recorded_at > latest.at) <> %s) AS changed
FROM (SELECT DISTINCT ON (source) source, c.initiative, c.last_day, c.agreed, c.at
  FROM finance_comparison c, unnest(c.sources) source
  WHERE c.initiative = ANY (:initiatives) AND (:all OR source = ANY (:sources)) AND c.last_day IS NOT NULL AND %s
  ORDER BY source, c.last_day DESC, c.number DESC) latest
""".formatted(Annulments.annulledAfter(LedgerEntry.TYPE, "m.id", "latest.at"), IN_FORCE);

    /** For the cash entries up to a day: whether the latest file of each one's period agreed, or null if no file had that period. */
    private static final String BY_ENTRY = """
            SELECT DISTINCT (SELECT c.agreed FROM finance_comparison c
                WHERE c.initiative = m.initiative AND coalesce(m.contribution, m.project) = ANY (c.sources)
                  AND m.day BETWEEN coalesce(c.first_day, c.last_day) AND c.last_day AND %s ORDER BY c.number DESC LIMIT 1)
            FROM finance_movement m
            WHERE m.initiative = ANY (:initiatives) AND (:all OR m.contribution = ANY (:sources)) AND m.cash AND m.day <= :day
            """.formatted(IN_FORCE);

    private final JdbcClient jdbc;
    private final MessageSource texts;
    private final DateFormatter dates;
    private final Clock clock;

    AccountComparisons(JdbcClient jdbc, MessageSource texts, DateFormatter dates, Clock clock) {
        this.jdbc = jdbc;
        this.texts = texts;
        this.dates = dates;
        this.clock = clock;
    }

    /** The caller holds the initiative's import lock. A file that added nothing counts as long as the last import of its layout does. */
    public void add(ComparedFile file) {
        jdbc.sql("""
INSERT INTO finance_comparison (id, initiative, number, batch, layout, answers, sources, first_day, last_day, agreed, at)
VALUES (:id, :initiative, (SELECT count(*) + 1 FROM finance_comparison WHERE initiative = :initiative),
  coalesce(CAST(:batch AS uuid), (SELECT c.batch FROM finance_comparison c
    WHERE c.initiative = :initiative AND c.layout = :layout AND %s ORDER BY c.number DESC LIMIT 1)),
  :layout, :answers, :sources, :firstDay, :lastDay, :agreed, :at)
""".formatted(IN_FORCE))
                .param("id", UUID.randomUUID())
                .param("initiative", file.initiative())
                .param("batch", file.batch())
                .param("layout", file.layout())
                .param("answers", file.answers())
                .param("sources", file.sources().toArray(UUID[]::new))
                .param("firstDay", file.firstDay())
                .param("lastDay", file.lastDay())
                .param("agreed", file.agreed())
                .param("at", Timestamp.from(clock.instant()))
                .update();
    }

    /** Oldest first. */
    public List<String> answers(UUID initiative, String layout) {
        return jdbc.sql("SELECT answers FROM finance_comparison c WHERE initiative = ? AND layout = ? AND " + IN_FORCE
                        + " ORDER BY number")
                .params(initiative, layout)
                .query((row, n) -> row.getString(1))
                .list();
    }

    /** A sentence for the ledger. Empty if it was never compared. */
    public Optional<String> ofLedger(UUID initiative) {
        List<Compared> all = compared(List.of(initiative), List.of());
        return all.stream()
                .map(Compared::lastDay)
                .max(Comparator.naturalOrder())
                .map(it -> sentence("ledger.compared", it, all, byEntry(List.of(initiative), List.of(), it)));
    }

    /** A sentence for a statement, with the earliest day of its contributions. Empty if none was compared. */
    public Optional<String> ofContributions(List<UUID> initiatives, List<UUID> contributions) {
        List<Compared> all = contributions.isEmpty() ? List.of() : compared(initiatives, contributions);
        return all.stream()
                .map(Compared::lastDay)
                .min(Comparator.naturalOrder())
                .map(it -> sentence(
                        all.size() < contributions.size() ? "ledger.compared.partly" : "ledger.compared",
                        it,
                        all,
                        byEntry(initiatives, contributions, it)));
    }

    private List<Compared> compared(List<UUID> initiatives, List<UUID> sources) {
        return select(BY_SOURCE, initiatives, sources)
                .query(Rows.of(Compared.class))
                .list();
    }

    private List<Optional<Boolean>> byEntry(List<UUID> initiatives, List<UUID> sources, LocalDate day) {
        return select(BY_ENTRY, initiatives, sources)
                .param("day", day)
                .query((row, _) -> Optional.ofNullable(row.getObject(1, Boolean.class)))
                .list();
    }

    private JdbcClient.StatementSpec select(String sql, List<UUID> initiatives, List<UUID> sources) {
        return jdbc.sql(sql)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("all", sources.isEmpty())
                .param("sources", sources.toArray(UUID[]::new));
    }

    private String sentence(String key, LocalDate day, List<Compared> all, List<Optional<Boolean>> entries) {
        return Stream.of(
                        key,
                        entries.contains(Optional.<Boolean>empty()) ? "ledger.compared.gaps" : "",
                        all.stream().allMatch(Compared::agreed) && !entries.contains(Optional.of(false))
                                ? ""
                                : "ledger.compared.differences",
                        all.stream().anyMatch(Compared::changed)
                                ? "ledger.compared.changed"
                                : "ledger.compared.unchanged")
                .filter(it -> !it.isEmpty())
                .map(it -> texts.getMessage(it, new Object[] {dates.day(day)}, LocaleContextHolder.getLocale()))
                .collect(Collectors.joining(" "));
    }
}
