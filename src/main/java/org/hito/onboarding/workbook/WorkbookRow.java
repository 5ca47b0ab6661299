package org.hito.onboarding.workbook;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.form.typed.DateRange;
import org.hito.onboarding.past.PastSheet;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.importing.GroupChoice;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;

/**
 * A row as the review of a workbook reads it. An unreadable cell has no value here, because the import reports it.
 *
 * @param sheetNumber as in the keys of answers
 */
record WorkbookRow(int sheetNumber, MappedSheet mapped, Sheet.Line line, InitiativeSchema form) {

    static final String PLEDGES = PastSheet.PLEDGES.key();
    static final String CASH = "cash";
    static final String COMMITMENTS = "commitments";

    boolean isIn(String target) {
        return mapped.target().key().equals(target);
    }

    /** Whether it promises money, on any of the three sheets that can. */
    boolean isPledge() {
        return isIn(PLEDGES)
                || isIn(CASH)
                || (isIn(COMMITMENTS) && option("kindOfCommitment").equals("MONEY"));
    }

    String text(String field) {
        return mapped.cell(line, field).text();
    }

    /** Empty on a sheet without contributors. */
    String contributor() {
        return text(isIn(COMMITMENTS) ? "actor" : "contributor");
    }

    /** The value of a choice of the form; empty if the cell names none. */
    String option(String field) {
        return form.part(mapped.target()).fields().stream()
                .filter(it -> it.key().equals(field) && !text(field).isEmpty())
                .findFirst()
                .flatMap(it -> mapped.choices(field).find(text(field)))
                .orElse("");
    }

    NamedCurrency currency(String amountField) {
        return Optional.ofNullable(NamedCurrency.in(text("currency")))
                .or(() -> Optional.ofNullable(mapped.numbers(amountField).currency(mapped.cell(line, amountField))))
                .orElse(NamedCurrency.COP);
    }

    /** Zero if there is none. */
    BigDecimal amount(String field) {
        return text(field).isEmpty()
                ? BigDecimal.ZERO
                : Objects.requireNonNullElse(
                        mapped.numbers(field)
                                .read(mapped.cell(line, field), currency(field).name())
                                .value(),
                        BigDecimal.ZERO);
    }

    Optional<DateRange> period(String field) {
        return text(field).isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(
                        mapped.dates(field).read(mapped.cell(line, field)).value());
    }

    GroupChoice.Value groupedBy(List<Integer> columns) {
        String group =
                columns.stream().map(line::cell).filter(it -> !it.isEmpty()).collect(Collectors.joining(" · "));
        return new GroupChoice.Value(line.number(), NameNormaliser.of(text("indicator")), group);
    }

    Message place() {
        return Message.of("past.review.place", line.number(), mapped.sheet().name());
    }
}
