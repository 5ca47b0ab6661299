package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.ListLayout;
import org.hito.form.PasteSource;
import org.hito.form.RowRule;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes pasted cells or a spreadsheet into the rows of a list. The rows are those that a page holds, including blank rows and
 * read-only values. They are validated later with the form, like typed rows.
 */
@Component
public class PastedRows {

    /**
     * The cell into which the user pasted.
     *
     * @param row counts from 0, and may equal the number of rows
     */
    public record Anchor(int row, String key) {}

    /** @param messages the numbers of added and completed rows, and then everything that was not taken or was assumed */
    public record Result(
            ArrayNode rows, List<String> messages, @Nullable PasteSource source) {}

    /**
     * How the user wants a paste to be read.
     *
     * @param keys of the field for each column; none to let Hito choose
     * @param replaces whether pasted values replace those that the list has
     * @param answers to the questions of the previous reading, including those about the sheet and the heading row
     */
    public record Reading(List<String> keys, boolean replaces, Answers answers) {

        public static final Reading AUTOMATIC = new Reading(List.of(), false, Answers.NONE);
    }

    /** The key under which a row may list other names by which a paste finds it. */
    public static final String OTHER_NAMES = "_names";

    /** Skipped rows aside, a longer table cannot fit, so its cells are not read. */
    private static final int MAX_LINES = 10 * RowRule.MAX_ROWS;

    /** The columns of a wider table are not offered for checking. */
    private static final int MAX_COLUMNS = 60;

    private static final Pattern ISO_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private final SheetReader reader;
    private final ListVocabulary organisations;
    private final MessageSource texts;

    /** @param organisations applies to the lists of participants */
    public PastedRows(SheetReader reader, ListVocabulary organisations, MessageSource texts) {
        this.reader = reader;
        this.organisations = organisations;
        this.texts = texts;
    }

    /**
     * Does not modify the given rows.
     *
     * @param text separated values, or the HTML of a table
     * @param ticked the keys of the checkboxes to tick in new rows that do not bring their value
     * @throws BadInput if nothing can be taken
     */
    public Result paste(
            FormField list, ArrayNode rows, String text, @Nullable Anchor anchor, Set<String> ticked, Reading reading) {
        boolean oneColumn = FormField.flatten(list.children()).size() == 1;
        Workbook workbook = SheetReader.isHtml(text)
                ? reader.pasteHtml(text)
                : reader.paste(ClipboardText.normalise(text, oneColumn));
        return take(new ListRows(list, rows), workbook, anchor, ticked, reading);
    }

    /** Like {@link #paste} without an anchor. */
    public Result importFile(FormField list, ArrayNode rows, UploadedFile file, Set<String> ticked, Reading reading) {
        return take(new ListRows(list, rows), file.open(reader), null, ticked, reading);
    }

    private Result take(
            ListRows rows, Workbook workbook, @Nullable Anchor anchor, Set<String> ticked, Reading reading) {
        FormField list = rows.list();
        ListVocabulary vocabulary = list.listsParticipants() ? organisations : ListVocabulary.NONE;
        PasteReport report = new PasteReport(texts);
        HeadingMatcher headings = new HeadingMatcher(list, vocabulary);
        Choices choices = new Choices(texts);
        List<FormField> order = columnOrder(list, anchor);
        PastedTable table = new PastedTable(new HeadingEvidence(headings, choices, order), reading.answers(), report);
        Sheet sheet = table.find(workbook, new DetailRows(list)).orElse(null);
        if (sheet == null) {
            return waiting(rows, report, List.of());
        }
        if (sheet.lines().isEmpty()) {
            throw new BadInput("problem.paste-empty");
        }
        if (sheet.lines().size() > MAX_LINES) {
            throw new BadInput(
                    "problem.paste-rows", RowRule.MAX_ROWS, sheet.lines().size());
        }
        PastedColumns found = new PastedColumns(rows, sheet, report);
        Map<FormField, Integer> columns = found.assign(headings, order, reading.keys());
        PastedValues values = new PastedValues(list, sheet, columns, choices, reading.answers(), report);
        List<Sheet.Line> lines = askAboutStruckOut(sheet, reading.answers(), report);
        List<PasteSource.Column> shown = found.describe(columns);
        if (report.hasOpenQuestions()) {
            return waiting(rows, report, shown);
        }
        PasteSource source = new PasteSource(shown.size() > MAX_COLUMNS ? List.of() : shown, report.questions());
        if (columns.isEmpty()) {
            report.add("paste.no-columns");
            return new Result(rows.before(), report.messages(0, 0), source);
        }
        RowMerger merger = new RowMerger(rows, columns, defaults(rows, vocabulary, ticked), reading.replaces(), report);
        boolean byName = columns.keySet().stream().anyMatch(rows::isName);
        int firstRow = anchor == null
                ? 0
                : Math.max(0, Math.min(anchor.row(), rows.before().size()));
        for (Sheet.Line line : lines) {
            int position = firstRow + PastedTable.offset(sheet, line);
            ObjectNode pasted = values.read(line);
            reportUnread(columns, line, pasted, report);
            if (pasted.valueStream().allMatch(ListRows::isAbsent)) {
                report.addRow("paste.no-data", line, line.words());
            } else if (byName) {
                merger.mergeByName(position, line, pasted);
            } else {
                merger.mergeAt(position, line, pasted);
            }
        }
        if (!byName
                && sheet.headingRow() > 0
                && rows.before().valueStream().anyMatch(it -> !rows.nameOf(it).isEmpty())) {
            report.add("paste.by-position");
        }
        return merger.result(byName, source);
    }

    private static Result waiting(ListRows rows, PasteReport report, List<PasteSource.Column> columns) {
        return new Result(
                rows.before(),
                List.of(report.text("paste.open-questions")),
                new PasteSource(columns, report.questions()));
    }

    /** Names the cells that stay in the row as text, because they are no choice, number or date. */
    private static void reportUnread(
            Map<FormField, Integer> columns, Sheet.Line line, ObjectNode pasted, PasteReport report) {
        columns.forEach((field, column) -> {
            String text = pasted.path(field.key()).stringValue("");
            boolean unread = switch (field.type()) {
                case SELECT, RADIO ->
                    field.options().stream().noneMatch(it -> it.value().equals(text));
                case DATE -> !ISO_DATE.matcher(text).matches();
                case NUMBER -> true;
                default -> false;
            };
            if (unread && !text.isEmpty() && !field.readonly() && !report.mentions(line, field)) {
                report.addCell("paste.unknown-value", line, field, line.cell(column));
            }
        });
    }

    private static List<FormField> columnOrder(FormField list, @Nullable Anchor anchor) {
        List<FormField> inputs = ListLayout.of(list, true).inputs();
        int first = anchor == null
                ? 0
                : inputs.stream().map(FormField::key).toList().indexOf(anchor.key());
        return inputs.subList(Math.max(0, first), inputs.size());
    }

    /** The rows that no answer leaves out. */
    private static List<Sheet.Line> askAboutStruckOut(Sheet sheet, Answers answers, PasteReport report) {
        List<Sheet.Line> kept = new ArrayList<>();
        for (Sheet.Line line : sheet.lines()) {
            String key = "struckOut." + line.number();
            if (line.struckOut()) {
                Message text = Message.of(
                        "import.question.rows", report.quote(line.words()), Message.of("import.doubt.struck-out"));
                report.ask(Question.whetherToImport(key, text, List.of(line.number()), answers));
            }
            if (!Question.LEAVE_OUT.equals(answers.get(key))) {
                kept.add(line);
            }
        }
        return kept;
    }

    private static ObjectNode defaults(ListRows rows, ListVocabulary vocabulary, Set<String> ticked) {
        ObjectNode defaults = rows.before().objectNode();
        for (FormField field : rows.fields().stream().filter(rows::isWritable).toList()) {
            field.preselected().ifPresent(it -> defaults.set(field.key(), it));
            String usual = vocabulary.defaults().get(field.key());
            if (field.options().stream().anyMatch(it -> it.value().equals(usual))) {
                defaults.put(field.key(), usual);
            }
            if (field.type() == FieldType.CHECKBOX && ticked.contains(field.key())) {
                defaults.put(field.key(), true);
            }
        }
        return defaults;
    }
}
