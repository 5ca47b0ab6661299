package org.hito.workflow.paste;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.hito.form.FormField;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.QuantityParser;
import org.hito.form.typed.TypedNumberParser;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.LocalNotation;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.StatedUnit;
import org.hito.spreadsheet.value.StatedUnits;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads one pasted column of numbers or amounts, with the currencies that its cells or its heading name. */
final class PastedNumbers {

    private final FormField field;
    private final @Nullable FormField currencyField;
    private final int column;
    private final NumberColumn numbers;
    private final String statedCurrency;
    private final boolean scaled;
    private final PasteReport report;

    PastedNumbers(
            FormField list,
            FormField field,
            Sheet sheet,
            Map<FormField, Integer> columns,
            Answers answers,
            PasteReport report) {
        this.field = field;
        this.currencyField = currencyField(list, field).orElse(null);
        this.column = Objects.requireNonNull(columns.get(field));
        this.report = report;
        String heading = sheet.header().get(column);
        List<Cell> cells = sheet.column(column);
        String name = report.quote(heading.isEmpty() ? field.label() : heading);
        String decimalKey = Answers.DECIMAL + "." + Sheet.letter(column);
        NumberColumn written = NumberColumn.of(cells, answers.get(decimalKey, DecimalSign.class));
        // Beside a quantity, a column of units describes each row, as a list of indicators shows it.
        StatedUnits units = new StatedUnits(
                sheet,
                it -> !columns.containsValue(it)
                        && (field.money() || !sheet.header().get(it).matches("(?i)uni.*")));
        StatedUnit unit = units.ofColumn(column);
        boolean onlyInNote = unit.currency().equals(units.ofNotes().currency())
                && StatedUnit.ofHeading(heading).currency().isEmpty();
        statedCurrency = unit.currency()
                .filter(it -> !onlyInNote || noteApplies(it, answers))
                .orElse("");
        Optional<StatedScale> scale = Optional.ofNullable(unit.scale()).filter(it -> it.zeros() != fieldScale());
        // An amount or a count cannot have three decimals, so its separator is not in doubt.
        if (scale.isPresent() || (!field.money() && field.validation().decimalDigits() > 0)) {
            boolean local = written.looksLocal()
                    && LocalNotation.fitsHeadings(sheet.header())
                    && (field.money() || !LocalNotation.mayHaveThreeDecimals(cells));
            NotationQuestions.format(decimalKey, name, written.decimal(), local).ifPresent(report::ask);
        }
        String scaleKey = NotationQuestions.SCALE + "." + Sheet.letter(column);
        scale.ifPresent(stated -> cells.stream()
                .filter(it -> !NoValue.is(it))
                .findFirst()
                .ifPresent(it -> report.ask(NotationQuestions.scale(scaleKey, name, stated, it.text(), answers))));
        Integer zeros = scale.filter(it -> it.name().equals(answers.get(scaleKey)))
                .map(it -> it.zeros() - fieldScale() + QuantityParser.scale(fieldUnit()))
                .orElse(null);
        scaled = zeros != null;
        numbers = written.stated(zeros, field.money() ? NamedCurrency.in(statedCurrency) : null);
    }

    /** A currency that is not the form's own is asked about. */
    private boolean noteApplies(String currency, Answers answers) {
        Optional<String> usual = field.currency()
                .or(() -> Optional.ofNullable(currencyField)
                        .flatMap(FormField::preselected)
                        .map(JsonNode::asString));
        if (!field.money() || usual.equals(Optional.of(currency))) {
            return true;
        }
        Question question = NotationQuestions.currencyOfNote(
                NotationQuestions.CURRENCY + "." + Sheet.letter(column),
                currency,
                NotationQuestions.NO_CURRENCY,
                answers);
        report.ask(question);
        return currency.equals(question.answer());
    }

    private String fieldUnit() {
        return field.money() ? "$" : field.properties().getOrDefault("unit", "");
    }

    /** The power of ten that the field's unit or its label names. */
    private int fieldScale() {
        return Math.max(
                QuantityParser.scale(fieldUnit()),
                StatedScale.in(field.label()).map(StatedScale::zeros).orElse(0));
    }

    /** The field of the same row that selects the currency of an amount. */
    static Optional<FormField> currencyField(FormField list, FormField amount) {
        return FormField.flatten(list.children()).stream()
                .filter(it -> it.key().equals(amount.properties().get(FormField.CURRENCY)))
                .findFirst();
    }

    /** Replaces the text of this column in a row by its number. The row's choices must have been read. */
    void convert(Sheet.Line line, ObjectNode row) {
        if (!row.has(field.key())) {
            return;
        }
        Cell cell = line.typed(column);
        NamedCurrency named = field.money() ? numbers.currency(cell) : null;
        if (named == null ? field.money() && !statedCurrency.isEmpty() : !takeCurrency(named, row)) {
            // With its currency, the text cannot pass for an amount in the field's currency.
            String text = NamedCurrency.in(cell.text().replaceAll("\\d", " ")) == null
                    ? cell.text() + " " + Objects.toString(named, statedCurrency)
                    : cell.text();
            row.put(field.key(), text);
            report.addCell("paste.other-currency", line, field, text);
            return;
        }
        String unit = named != null ? named.name() : fieldUnit();
        Reading<BigDecimal> reading = numbers.read(cell, unit);
        BigDecimal value = reading.value();
        if (value == null) {
            return;
        }
        Optional<BigDecimal> exact = reading.rounded() ? unrounded(cell) : Optional.of(value);
        if (exact.isEmpty() || reading.marked()) {
            report.addAssumed(line, field, cell.text(), value.toPlainString());
        }
        BigDecimal number = TypedNumberParser.plain(exact.orElse(value));
        if (number.scale() == 0 && number.precision() < 10) {
            row.put(field.key(), number.intValueExact());
        } else {
            row.put(field.key(), number);
        }
    }

    /** The importer keeps two decimals, and a field may take more. */
    private Optional<BigDecimal> unrounded(Cell cell) {
        return Optional.ofNullable(cell.number())
                .or(() -> TypedNumberParser.read(cell.text(), numbers.decimal().value()))
                .filter(it -> !scaled
                        && !field.money()
                        && it.scale() <= field.validation().decimalDigits());
    }

    /** Whether the amount can be in this currency. If the row has not chosen one, this does. */
    private boolean takeCurrency(NamedCurrency named, ObjectNode row) {
        if (currencyField != null && !row.has(currencyField.key())) {
            row.put(currencyField.key(), named.name());
        }
        return NamedCurrency.in(field.currencyIn(row)) == named;
    }
}
