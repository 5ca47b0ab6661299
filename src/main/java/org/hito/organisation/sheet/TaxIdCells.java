package org.hito.organisation.sheet;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.colombia.TaxIdColumn;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tax ids of a spreadsheet. It decides once for the whole column whether they include their check digit, and
 * whether they identify organisations or people.
 */
public final class TaxIdCells {

    static final String CHECK_DIGIT = "checkDigit";
    static final String OWNER = "taxIdOwner";

    private static final String INCLUDED = TaxIdColumn.CheckDigit.INCLUDED.name();
    private static final String ABSENT = TaxIdColumn.CheckDigit.ABSENT.name();
    private static final Pattern EXPONENT = Pattern.compile("[1-9][.,][0-9]{1,15}[eE][+]?0?[5-9]");

    enum TaxIdOwner {
        ORGANISATION,
        PERSON
    }

    private final MappedSheet mapped;
    private final @Nullable TaxIdOwner owner;
    private final boolean ownerUnclear;
    private final boolean ofPeople;
    private final TaxIdColumn evidence;
    private final boolean digitIncluded;

    /** @param ownerUnclear whether the numbers may be those of the people in the rows */
    TaxIdCells(MappedSheet mapped, boolean ownerUnclear) {
        this.mapped = mapped;
        this.owner = mapped.answers().get(OWNER, TaxIdOwner.class);
        this.ownerUnclear =
                ownerUnclear && (owner != null || mapped.answers().columns().isEmpty());
        this.ofPeople = this.ownerUnclear && owner != TaxIdOwner.ORGANISATION;
        this.evidence = ofPeople || mapped.has(Column.CHECK_DIGIT.name())
                ? TaxIdColumn.EMPTY
                : TaxIdColumn.of(mapped.sheet().lines().stream().map(this::number)::iterator);
        TaxIdColumn.CheckDigit answer = mapped.answers().get(CHECK_DIGIT, TaxIdColumn.CheckDigit.class);
        this.digitIncluded = evidence.matching() > 0
                && Objects.requireNonNullElse(answer, evidence.checkDigit()) == TaxIdColumn.CheckDigit.INCLUDED;
    }

    /** The row's tax id with its check digit after a hyphen, if the file has that. Empty if the row has none. */
    public String of(Sheet.Line line) {
        String number = ofPeople ? "" : number(line);
        String digit = text(line, Column.CHECK_DIGIT).replaceFirst("[.,]0$", "");
        if (!number.isEmpty() && !digit.isEmpty() && !number.matches(".*\\p{Pd}\\s*[0-9]\\s*")) {
            return number.replaceFirst("[.,]0$", "") + "-" + digit;
        }
        return TaxIdColumn.read(number, digitIncluded)
                .filter(it -> !Optional.of(it).equals(TaxId.read(number)))
                .map(it -> it.taxId().digits() + "-" + it.checkDigit())
                .orElse(number);
    }

    /** A column whose digits are recognised gets the question with its answer, so that the user can see and change it. */
    public List<Question> questions() {
        List<Question> questions = new ArrayList<>();
        List<Integer> columns = mapped.columns(Column.TAX_ID.name());
        String column = mapped.names(columns);
        if (ownerUnclear) {
            questions.add(new Question(
                            OWNER,
                            Message.of("actor.import.tax-id-owner", column),
                            Stream.of(TaxIdOwner.values())
                                    .map(Question.Option::of)
                                    .toList(),
                            owner == null ? null : owner.name())
                    .inColumns(columns));
        }
        if (evidence.matching() > 0 && evidence.checkDigit() != TaxIdColumn.CheckDigit.ABSENT) {
            boolean open = evidence.checkDigit() == TaxIdColumn.CheckDigit.UNCERTAIN
                    && mapped.answers().get(CHECK_DIGIT) == null;
            questions.add(new Question(
                            CHECK_DIGIT,
                            Message.of("actor.import.check-digit", column, evidence.example()),
                            List.of(
                                    new Question.Option(
                                            INCLUDED, Message.of("actor.import.check-digit.included", example(true))),
                                    new Question.Option(
                                            ABSENT, Message.of("actor.import.check-digit.absent", example(false)))),
                            open ? null : digitIncluded ? INCLUDED : ABSENT)
                    .inColumns(columns));
        }
        return questions;
    }

    private String example(boolean included) {
        return TaxIdColumn.read(evidence.example(), included)
                .map(TaxId.Typed::written)
                .orElse(evidence.example());
    }

    /** A narrow column is saved as 9.02E+08. Such a number is a tax id only if none of its digits was rounded away. */
    private String number(Sheet.Line line) {
        String number = text(line, Column.TAX_ID);
        if (!EXPONENT.matcher(number).matches()) {
            return number;
        }
        BigDecimal value = new BigDecimal(number.replace(',', '.'));
        return value.scale() < 0 || value.stripTrailingZeros().scale() > 0
                ? number
                : value.toBigInteger().toString();
    }

    private String text(Sheet.Line line, Column column) {
        Cell cell = mapped.cell(line, column.name());
        return cell.blank() || NoValue.is(cell) ? "" : cell.text();
    }
}
