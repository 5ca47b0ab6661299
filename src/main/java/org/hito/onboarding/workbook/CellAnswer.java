package org.hito.onboarding.workbook;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.TypedText;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.ValueError;
import org.hito.spreadsheet.value.YesNo;
import org.jspecify.annotations.Nullable;

/**
 * A spreadsheet cell converted to a form answer: the request parameters that a browser would send for that field.
 *
 * @param error the key of a message whose argument is the text of the cell
 */
record CellAnswer(
        FieldCell source,
        List<String> values,
        @Nullable String error,
        @Nullable Note note) {

    /** How an answer differs from its cell. These are the codes of the warnings. */
    enum Note {
        ROUNDED,

        PERIOD_START,
        PERIOD_END,
        FIRST_CHAIN_LINK,
        NOT_CONSTITUTED,
        NOT_APPLICABLE
    }

    private static final Set<String> START_DATES = Set.of("from", "start");

    /** Converts the cells of one record. */
    static List<CellAnswer> of(List<FieldCell> cells) {
        return cells.stream().map(it -> convert(it, cells)).toList();
    }

    /** Whether the form would count the field as filled in. */
    boolean filled() {
        return !values.isEmpty() && !(source.field().type() == FieldType.CHECKBOX && values.contains("false"));
    }

    private static CellAnswer convert(FieldCell source, List<FieldCell> row) {
        FormField field = source.field();
        boolean freeText = field.type().isText() && !field.key().equals("taxId");
        if (CellError.is(source.text())) {
            return empty(source, ValueError.SPREADSHEET_ERROR);
        }
        if (freeText ? source.cell().blank() : NoValue.is(source.cell())) {
            return empty(source, null);
        }
        return switch (field.type()) {
            case NUMBER -> number(source, unit(field, row));
            case DATE -> date(source);
            case CHECKBOX -> tick(source);
            case SELECT, RADIO -> choice(source);
            case CHECKLIST, TAGLIST -> new CellAnswer(source, options(source), null, null);
            case TEXTAREA -> value(source, source.multiline(), null);
            default -> value(source, text(source), null);
        };
    }

    private static CellAnswer number(FieldCell source, String unit) {
        if (source.text().contains("%") && !unit.contains("%")) {
            return new CellAnswer(source, List.of(), "creation.arrival.sheet.percentage", null);
        }
        if (source.cell().copy()) {
            return new CellAnswer(source, List.of(), "past.problem.merged", null);
        }
        Reading<BigDecimal> reading = source.numbers().get().read(source.cell(), unit);
        BigDecimal number = reading.value();
        // The text is not passed on, because the form would read it by another convention than its column's.
        if (number == null) {
            return empty(source, reading.error());
        }
        Note rounded = reading.rounded() ? Note.ROUNDED : null;
        return value(source, number.toPlainString(), rounded);
    }

    /** The currency that the row chooses for an amount, or else the field's own currency or unit. */
    private static String unit(FormField field, List<FieldCell> row) {
        String currency = field.properties().get("currency");
        if (currency == null) {
            return field.properties().getOrDefault("unit", "");
        }
        return row.stream()
                .filter(it ->
                        it.field().key().equals(currency) && it.field().type().isChoice())
                .findFirst()
                .flatMap(it -> it.choices().get().find(it.text()))
                .orElse(currency.matches("[A-Z]{3}") ? currency : NamedCurrency.COP.name());
    }

    private static CellAnswer date(FieldCell source) {
        Reading<DateRange> reading = source.dates().get().read(source.cell());
        DateRange range = reading.value();
        if (range == null) {
            return unread(source, reading);
        }
        if (range.first().equals(range.last())) {
            return value(source, range.last().toString(), null);
        }
        return START_DATES.contains(source.field().key())
                ? value(source, range.first().toString(), Note.PERIOD_START)
                : value(source, range.last().toString(), Note.PERIOD_END);
    }

    private static CellAnswer tick(FieldCell source) {
        Reading<Boolean> reading = YesNo.read(source.cell());
        Boolean yes = reading.value();
        return yes == null
                ? unread(source, reading)
                : value(
                        source,
                        yes.toString(),
                        !yes && source.field().key().equals("constituted") ? Note.NOT_CONSTITUTED : null);
    }

    private static CellAnswer choice(FieldCell source) {
        List<String> listed = FieldCell.listsSeveral(source.field()) ? options(source) : List.of();
        return listed.isEmpty()
                ? value(source, source.choices().get().valueOrText(source.text()), null)
                : value(source, listed.get(0), listed.size() > 1 ? Note.FIRST_CHAIN_LINK : null);
    }

    private static List<String> options(FieldCell source) {
        return source.choices().get().several(source.multiline());
    }

    /** Restores the leading zero that spreadsheets drop from a class of economic activity. */
    private static String text(FieldCell source) {
        boolean activity = TypedText.of(source.field().properties()).orElse(null) == TypedText.ACTIVITY;
        return activity && source.text().matches("[0-9]{3}") ? "0" + source.text() : source.text();
    }

    private static CellAnswer value(FieldCell source, String value, @Nullable Note note) {
        return new CellAnswer(source, List.of(value), null, note);
    }

    private static CellAnswer empty(FieldCell source, @Nullable ValueError error) {
        return new CellAnswer(source, List.of(), error == null ? null : error.key(), null);
    }

    /** Keeps the text, so that the form also rejects the answers if a client submits them. */
    private static CellAnswer unread(FieldCell source, Reading<?> reading) {
        return new CellAnswer(
                source,
                List.of(source.text()),
                Objects.requireNonNull(reading.error()).key(),
                null);
    }
}
