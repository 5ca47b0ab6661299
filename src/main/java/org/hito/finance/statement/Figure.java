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
record Figure(Key key, UUID initiative, String purpose, BigDecimal amount) {

    /**
     * Identifies a line by its content. A corrected entry has a new id, but it is the same line to the funder.
     *
     * @param day null, like the concept, for a pledged amount and an opening balance
     */
    record Key(
            UUID contribution, FigureKind kind, String currency, @Nullable LocalDate day, @Nullable String concept) {}

    /** The figures of these accounts. Lines with the same key are added up. */
    static Map<Key, Figure> of(List<Account> accounts) {
        Map<Key, Figure> figures = new LinkedHashMap<>();
        accounts.stream()
                .flatMap(Figure::of)
                .forEach(it ->
                        figures.merge(it.key(), it, (a, b) -> a.with(a.amount().add(b.amount()))));
        return figures;
    }

    private static Stream<Figure> of(Account account) {
        return Stream.concat(
                Stream.of(
                        of(account, FigureKind.PLEDGED, null, null, account.pledged()),
                        of(account, FigureKind.OPENING_BALANCE, null, null, account.openingBalance())),
                account.lines().stream()
                        .map(it -> of(account, kind(it), it.day(), it.entry().concept(), it.amount())));
    }

    private static Figure of(
            Account account, FigureKind kind, @Nullable LocalDate day, @Nullable String concept, BigDecimal amount) {
        Key key = new Key(account.id(), kind, account.currency(), day, concept);
        return new Figure(key, account.initiative(), account.purpose(), amount);
    }

    private static FigureKind kind(Line line) {
        return switch (line.kind()) {
            case RECEIPT -> FigureKind.RECEIPT;
            case EXPENSE -> FigureKind.EXPENSE;
            case PROJECT_SHARE -> FigureKind.PROJECT_SHARE;
        };
    }

    Figure with(BigDecimal other) {
        return new Figure(key, initiative, purpose, other);
    }
}
