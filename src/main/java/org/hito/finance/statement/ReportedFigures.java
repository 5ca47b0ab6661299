package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The amounts in a financial statement that was issued to a funder. Together with the corrections that later statements
 * reported, they are what the funder knows, and are compared with the current ledger.
 *
 * @param reported the differences of earlier statements that this one listed
 */
record ReportedFigures(
        int number,
        @Nullable LocalDate firstDay,
        LocalDate lastDay,
        List<UUID> initiatives,
        List<UUID> chosen,
        Instant at,
        List<StatementFigure> figures,
        List<StatementDifference> reported) {

    private static final Comparator<StatementDifference> ORDER = Comparator.comparing(StatementDifference::purpose)
            .thenComparing(StatementDifference::contribution)
            .thenComparing(StatementDifference::kind)
            .thenComparing(StatementDifference::day, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(it -> Objects.toString(it.concept(), ""))
            .thenComparing(StatementDifference::currency);

    /** Statements of earlier releases have the outstanding amounts only in their files. */
    boolean lacksOutstanding() {
        return figures.stream().noneMatch(it -> it.key().kind() == FigureKind.OUTSTANDING);
    }

    /** @param amounts by contribution */
    ReportedFigures withOutstanding(Map<UUID, BigDecimal> amounts) {
        Stream<StatementFigure> outstanding = figures.stream()
                .filter(it -> it.key().kind() == FigureKind.PLEDGED)
                .map(it -> new StatementFigure(
                        new StatementFigure.Key(
                                it.key().contribution(),
                                FigureKind.OUTSTANDING,
                                it.key().currency(),
                                null,
                                null),
                        it.initiative(),
                        it.purpose(),
                        amounts.getOrDefault(it.key().contribution(), BigDecimal.ZERO)));
        return new ReportedFigures(
                number,
                firstDay,
                lastDay,
                initiatives,
                chosen,
                at,
                Stream.concat(figures.stream(), outstanding).toList(),
                reported);
    }

    StatementScope scope() {
        return new StatementScope(firstDay, lastDay, null, chosen);
    }

    /** @param all the funder's statements that are not annulled, oldest first */
    Map<StatementFigure.Key, StatementFigure> known(List<ReportedFigures> all) {
        Map<StatementFigure.Key, StatementFigure> known = new HashMap<>();
        Stream.concat(
                        figures.stream(),
                        all.stream()
                                .flatMap(it -> it.reported().stream())
                                .filter(it -> it.statement() == number)
                                .map(StatementDifference::figure))
                .forEach(it -> known.put(it.key(), it));
        return known;
    }

    /** A figure that one side lacks counts as zero there. */
    List<StatementDifference> compare(
            Map<StatementFigure.Key, StatementFigure> known, Map<StatementFigure.Key, StatementFigure> current) {
        Map<StatementFigure.Key, StatementFigure> both = new HashMap<>(known);
        both.putAll(current);
        return both.values().stream()
                .map(it -> difference(it, amount(known, it), amount(current, it)))
                .filter(it -> it.before().compareTo(it.now()) != 0)
                .sorted(ORDER)
                .toList();
    }

    private StatementDifference difference(StatementFigure statementFigure, BigDecimal before, BigDecimal now) {
        StatementFigure.Key key = statementFigure.key();
        return new StatementDifference(
                number,
                firstDay,
                lastDay,
                statementFigure.initiative(),
                key.contribution(),
                statementFigure.purpose(),
                key.kind(),
                key.day(),
                key.concept(),
                key.currency(),
                before,
                now);
    }

    private static BigDecimal amount(Map<StatementFigure.Key, StatementFigure> figures, StatementFigure of) {
        StatementFigure found = figures.get(of.key());
        return found == null ? BigDecimal.ZERO : NormalisedNumbers.number(found.amount());
    }
}
