package org.hito.workflow.paste;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.RowNames;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.PeriodKind;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.LocalNotation;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.SwappedDates;
import org.hito.spreadsheet.value.YesNo;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts the cells of a paste to the JSON values of their fields. A number or date that cannot be read stays as text. */
final class PastedValues {

    /** The keys of dates for which a month or a year means its first day. */
    private static final Set<String> STARTS = Set.of("start", "startsOn", "from");

    private static final Pattern LETTER = Pattern.compile("\\p{L}");

    private final FormField list;
    private final Sheet sheet;
    private final Map<FormField, Integer> columns;
    private final Choices choices;
    private final PasteReport report;
    private final DateColumn dates;
    private final Set<FormField> swapped = new HashSet<>();
    private final List<PastedNumbers> numbers = new ArrayList<>();

    PastedValues(
            FormField list,
            Sheet sheet,
            Map<FormField, Integer> columns,
            Choices choices,
            Answers answers,
            PasteReport report) {
        this.list = list;
        this.sheet = sheet;
        this.columns = columns;
        this.choices = choices;
        this.report = report;
        List<Cell> dateCells = new ArrayList<>();
        columns.forEach((field, column) -> {
            if (field.type() == FieldType.NUMBER) {
                numbers.add(new PastedNumbers(list, field, sheet, columns, answers, report));
            } else if (field.type() == FieldType.DATE) {
                dateCells.addAll(sheet.column(column));
                askAboutSwappedDates(field, column, answers);
            }
        });
        dates = DateColumn.of(
                "",
                dateCells,
                answers.get(Answers.DATE_ORDER, DateOrder.class),
                answers.get(Answers.PERIOD_KIND, PeriodKind.class));
        String name = report.text("paste.dates");
        boolean local = dates.looksLocal() && LocalNotation.fitsHeadings(sheet.header());
        NotationQuestions.format(Answers.DATE_ORDER, name, dates.order(), local).ifPresent(report::ask);
        NotationQuestions.format(Answers.PERIOD_KIND, name, dates.periodKind(), false)
                .ifPresent(report::ask);
    }

    private void askAboutSwappedDates(FormField field, int column, Answers answers) {
        String key = NotationQuestions.CONVERTED_DATES + "." + Sheet.letter(column);
        if (!SwappedDates.rows(sheet, column).isEmpty()) {
            sheet.column(column).stream()
                    .filter(it -> !SwappedDates.restored(it).text().equals(it.text()))
                    .findFirst()
                    .ifPresent(it ->
                            report.ask(NotationQuestions.swappedDates(key, report.quote(field.label()), it, answers)));
        }
        if (NotationQuestions.SWAPPED.equals(answers.get(key))) {
            swapped.add(field);
        }
    }

    /** The values by field key. An empty cell has none. */
    ObjectNode read(Sheet.Line line) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        columns.forEach((field, column) -> {
            boolean keepsLines =
                    field.type() == FieldType.TEXTAREA || field.type().isMultipleChoice();
            Cell cell = keepsLines ? line.stored(column) : line.typed(column);
            if (CellError.is(cell.text())) {
                report.addCell("paste.unknown-value", line, field, cell.text());
            } else if (!meansNothing(field, cell)) {
                put(row, field, line, cell);
            } else if (LETTER.matcher(cell.text()).find()) {
                report.addCell("paste.no-value", line, field, cell.text());
            }
        });
        numbers.forEach(it -> it.convert(line, row));
        return row;
    }

    /** "No aplica" can be an option or a written answer, but it is no municipality of an organisation. */
    private boolean meansNothing(FormField field, Cell cell) {
        boolean answer = field.type().isText()
                && LETTER.matcher(cell.text()).find()
                && (!list.listsParticipants() || RowNames.field(list).equals(Optional.of(field)));
        return NoValue.is(cell) && !answer && choices.exact(field, cell.text()).isEmpty();
    }

    private void put(ObjectNode row, FormField field, Sheet.Line line, Cell cell) {
        String key = field.key();
        switch (field.type()) {
            case DATE -> row.put(key, date(field, line, cell));
            case SELECT, RADIO -> row.put(key, choices.one(field, line, cell.text(), report));
            case CHECKLIST, TAGLIST ->
                choices.several(field, line, cell.text(), report).forEach(row.putArray(key)::add);
            case CHECKBOX -> {
                Boolean answer = YesNo.read(cell).value();
                if (answer == null) {
                    report.addCell("paste.unknown-value", line, field, cell.text());
                    row.putNull(key);
                } else {
                    row.put(key, answer);
                }
            }
            default -> row.put(key, cell.text());
        }
    }

    private String date(FormField field, Sheet.Line line, Cell cell) {
        DateRange range = dates.read(swapped.contains(field) ? SwappedDates.restored(cell) : cell)
                .value();
        if (range == null) {
            return cell.text();
        }
        LocalDate day = STARTS.contains(field.key()) ? range.first() : range.last();
        if (!range.first().equals(range.last())) {
            DateTimeFormatter format = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG);
            report.addAssumed(line, field, cell.text(), day.format(format.withLocale(LocaleContextHolder.getLocale())));
        }
        return day.toString();
    }
}
