package org.hito.finance.statement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One amount in a funder's financial statement. Issued statements store these as JSON, so the component names are permanent.
 *
 * @param purpose of the contribution, which may be annulled later
 */
record StatementFigure(Key key, UUID initiative, String purpose, BigDecimal amount) {

    /**
     * Identifies a line by its content. A corrected entry has a new id, but it is the same line to the funder.
     *
     * @param day null, like the concept, for a figure that is no line
     */
    record Key(
            UUID contribution,
            FigureKind kind,
            String currency,
            @Nullable LocalDate day,
            @Nullable String concept) {}

    /** The figures of these accounts. Lines with the same key are added up. */
    static Map<Key, StatementFigure> of(List<StatementAccount> accounts) {
        Map<Key, StatementFigure> figures = new LinkedHashMap<>();
        accounts.stream()
                .flatMap(StatementFigure::of)
                .forEach(it ->
                        figures.merge(it.key(), it, (a, b) -> a.with(a.amount().add(b.amount()))));
        return figures;
    }

    private static Stream<StatementFigure> of(StatementAccount statementAccount) {
        return Stream.concat(
                Stream.of(
                        of(statementAccount, FigureKind.PLEDGED, null, null, statementAccount.pledged()),
                        of(statementAccount, FigureKind.OPENING_BALANCE, null, null, statementAccount.openingBalance()),
                        outstanding(statementAccount)),
                statementAccount.lines().stream()
                        .map(it -> of(
                                statementAccount,
                                kind(it),
                                it.day(),
                                it.kind() == LineKind.CLOSURE
                                        ? null
                                        : it.entry().concept(),
                                it.amount())));
    }

    private static StatementFigure of(
            StatementAccount statementAccount,
            FigureKind kind,
            @Nullable LocalDate day,
            @Nullable String concept,
            BigDecimal amount) {
        Key key = new Key(statementAccount.id(), kind, statementAccount.currency(), day, concept);
        return new StatementFigure(key, statementAccount.initiative(), statementAccount.purpose(), amount);
    }

    private static StatementFigure outstanding(StatementAccount account) {
        return of(account, FigureKind.OUTSTANDING, null, null, account.outstanding());
    }

    private static FigureKind kind(StatementLine statementLine) {
        return switch (statementLine.kind()) {
            case RECEIPT -> FigureKind.RECEIPT;
            case EXPENSE -> FigureKind.EXPENSE;
            case CLOSURE -> FigureKind.CLOSURE;
            case PROJECT_SHARE -> FigureKind.PROJECT_SHARE;
        };
    }

    StatementFigure with(BigDecimal other) {
        return new StatementFigure(key, initiative, purpose, other);
    }
}
