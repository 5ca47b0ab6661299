package org.hito.assessment.questionnaire;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.integration.table.CitedRow;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;

/**
 * The query of a questionnaire item: it selects rows of a table and computes a number from them. The number depends only on
 * the records that the answer cites.
 *
 * @param where selects the records to cite
 * @param matching selects those of them that count
 * @param measure null if the records are only listed
 */
public record RowQuery(
        SourceTable table,
        List<RowFilter> where,
        List<RowFilter> matching,
        @Nullable ItemMeasure measure,
        @Nullable String column) {

    private static final BigDecimal MONTHS_PER_YEAR = BigDecimal.valueOf(12);

    /** @param cited begins with the {@code counted} records; both parts have the newest first */
    public record Result(
            List<CitedRow> cited, int counted, @Nullable BigDecimal value) {

        public static final Result EMPTY = new Result(List.of(), 0, null);
    }

    public Result run(List<CitedRow> rows, ZonedDateTime now) {
        List<CitedRow> counted = new ArrayList<>();
        List<CitedRow> others = new ArrayList<>();
        rows.stream()
                .filter(it -> passes(it, where, now) && (column == null || it.get(column) != null))
                .sorted(table.newestFirst())
                .forEachOrdered(it -> (passes(it, matching, now) ? counted : others).add(it));
        List<CitedRow> cited = Stream.concat(counted.stream(), others.stream()).toList();
        return new Result(
                cited, counted.size(), cited.isEmpty() || measure == null ? null : value(measure, counted, cited, now));
    }

    /** Whether the measure calculates with amounts of money. */
    public boolean usesMoney() {
        return column != null
                && measure != ItemMeasure.DISTINCT
                && table.has(SourceTable.CURRENCY)
                && table.column(column).type() == Type.DECIMAL;
    }

    /** The currency, if the records are limited to a single one. */
    public Optional<String> currency() {
        return where.stream()
                .filter(it -> it.column().equals(SourceTable.CURRENCY)
                        && it.operator() == RowFilter.Operator.IS
                        && it.operands().size() == 1)
                .map(it -> it.operands().get(0).toString().toUpperCase(Locale.ROOT))
                .findFirst();
    }

    private @Nullable BigDecimal value(
            ItemMeasure kind, List<CitedRow> counted, List<CitedRow> cited, ZonedDateTime now) {
        BigDecimal count = BigDecimal.valueOf(counted.size());
        return switch (kind) {
            case COUNT -> count;
            case DISTINCT ->
                BigDecimal.valueOf(cells(counted, now)
                        .map(it -> SearchPatterns.plainFullText(it.toString()))
                        .distinct()
                        .count());
            case SUM -> sum(counted, now);
            case AVERAGE -> divide(sum(counted, now), count);
            case SHARE -> divide(sum(counted, now).movePointRight(2), sum(cited, now));
            case LATEST -> counted.isEmpty() ? null : sum(counted.subList(0, 1), now);
            case YEARS ->
                divide(
                        BigDecimal.valueOf(cells(counted, now)
                                .mapToLong(it -> ChronoUnit.MONTHS.between((LocalDate) it, now.toLocalDate()))
                                .sum()),
                        count.multiply(MONTHS_PER_YEAR));
        };
    }

    /** Without a column, each row counts as one. */
    private Stream<Object> cells(List<CitedRow> rows, ZonedDateTime now) {
        String measured = column;
        return rows.stream()
                .map(it -> measured == null ? BigDecimal.ONE : Objects.requireNonNull(cell(it, measured, now)));
    }

    private BigDecimal sum(List<CitedRow> rows, ZonedDateTime now) {
        return cells(rows, now).map(it -> new BigDecimal(it.toString())).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Rounds before the threshold is applied, so that the state agrees with the value that is shown. */
    private static @Nullable BigDecimal divide(BigDecimal dividend, BigDecimal divisor) {
        return divisor.signum() == 0 ? null : dividend.divide(divisor, 2, RoundingMode.HALF_UP);
    }

    private static boolean passes(CitedRow row, List<RowFilter> filters, ZonedDateTime now) {
        return filters.stream().allMatch(it -> it.accepts(cell(row, it.column(), now), now.toLocalDate()));
    }

    private static @Nullable Object cell(CitedRow row, String column, ZonedDateTime now) {
        Object value = row.get(column);
        return value instanceof Instant time ? LocalDate.ofInstant(time, now.getZone()) : value;
    }
}
