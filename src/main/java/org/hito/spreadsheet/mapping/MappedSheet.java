package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.PeriodKind;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.ColumnFormat;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.LocalNotation;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.StatedUnit;
import org.hito.spreadsheet.value.StatedUnits;
import org.hito.spreadsheet.value.SwappedDates;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded sheet whose columns have been mapped to the fields of an {@link ImportTarget}. Importers read its cells
 * by field. Columns are counted from 0.
 */
public final class MappedSheet {

    private static final String COLUMN = "column";

    /** The cells from which a notation is decided. No importer accepts more values for one field. */
    private static final int MAX_SAMPLE = 2 * Sheet.MAX_LINES;

    private final Sheet sheet;
    private final ImportTarget target;
    private final ImportSchema schema;
    private final Answers answers;
    private final String keyPrefix;
    private final List<ColumnQuestion> columnQuestions;
    private final List<@Nullable ImportField> fields = new ArrayList<>();
    private final Map<String, List<Integer>> columnsByField = new HashMap<>();
    private final Map<String, NumberColumn> numbers = new HashMap<>();
    private final Map<String, DateColumn> dates = new HashMap<>();
    private final Map<String, StatedUnit> units = new HashMap<>();
    private final StatedUnits statedUnits;

    private final @Nullable Question blockQuestion;
    private @Nullable List<Question> questions;
    private @Nullable List<Question> openQuestions;

    /** @param keyPrefix what precedes the column letter in the key of an answer */
    MappedSheet(
            Sheet sheet,
            ImportTarget target,
            ImportSchema schema,
            Answers answers,
            String keyPrefix,
            @Nullable Question blockQuestion) {
        this.blockQuestion = blockQuestion;
        this.sheet = sheet;
        this.target = target;
        this.schema = schema;
        this.answers = answers;
        this.keyPrefix = keyPrefix;
        List<@Nullable String> proposal = schema.proposeColumns(target, sheet, ownColumnAnswers());
        List<String> proposed =
                proposal.stream().map(it -> Objects.toString(it, "")).toList();
        List<String> given = answers.columns().orElse(proposed);
        List<String> keys = new ArrayList<>();
        for (int column = 0; column < sheet.header().size(); column++) {
            keys.add(answers.values().getOrDefault(columnKey(column), column < given.size() ? given.get(column) : ""));
        }
        columnQuestions = schema.columnChoices(target, sheet, proposal).stream()
                .map(it -> new ColumnQuestion(it, sheet, proposed, keyPrefix))
                .toList();
        columnQuestions.forEach(it -> it.apply(answers, keys));
        for (int column = 0; column < keys.size(); column++) {
            assign(column, keys.get(column));
        }
        statedUnits = new StatedUnits(sheet, it -> keys.get(it).isEmpty());
    }

    /** The answers as if this sheet were the only one, without those about the columns of the others. */
    private Answers ownColumnAnswers() {
        Map<String, String> own = new HashMap<>();
        for (int column = 0; column < sheet.header().size(); column++) {
            String answer = answers.get(columnKey(column));
            if (answer != null) {
                own.put("column." + Sheet.letter(column), answer);
            }
        }
        return answers.only(it -> !it.startsWith("column.")).with(new Answers(own));
    }

    private void assign(int column, String field) {
        if (field.isEmpty()) {
            fields.add(null);
            return;
        }
        fields.add(target.field(field)
                .orElseThrow(() -> Answers.invalid(
                        columnKey(column), field, target.fields().stream().map(ImportField::key))));
        columnsByField.computeIfAbsent(field, it -> new ArrayList<>()).add(column);
    }

    public Sheet sheet() {
        return sheet;
    }

    public ImportTarget target() {
        return target;
    }

    public Answers answers() {
        return answers;
    }

    /** Null for an unused column. */
    public @Nullable ImportField field(int column) {
        return fields.get(column);
    }

    /** The field key of each column, null for an unused one. */
    public List<@Nullable String> fieldKeys() {
        return fields.stream()
                .<@Nullable String>map(it -> it == null ? null : it.key())
                .toList();
    }

    public List<Integer> columns(String field) {
        return Collections.unmodifiableList(columnsByField.getOrDefault(field, List.of()));
    }

    public boolean has(String field) {
        return columnsByField.containsKey(field);
    }

    /** The heading of the field's first column; empty if it has no column. */
    public String heading(String field) {
        return has(field) ? sheet.header().get(columns(field).get(0)) : "";
    }

    /** The cell in the field's first column; empty if it has no column. */
    public Cell cell(Sheet.Line line, String field) {
        return has(field) ? line.typed(columns(field).get(0)) : Cell.EMPTY;
    }

    /** The reader for the numbers of a field. */
    public NumberColumn numbers(String field) {
        return numbers.computeIfAbsent(field, it -> {
            NumberColumn column =
                    NumberColumn.of(cells(columns(it)), answer(Answers.DECIMAL, columns(it), DecimalSign.class));
            Integer zeros = statedScale(it)
                    .filter(scale -> scale.name()
                            .equals(answers.get(
                                    key(NotationQuestions.SCALE, columns(it).get(0)))))
                    .map(StatedScale::zeros)
                    .orElse(null);
            return schema.holdsAmounts(target, it)
                    ? column.stated(zeros, NamedCurrency.in(heading(it)))
                            .onlyIn(statedUnit(it).currency().orElse(""))
                    : column;
        });
    }

    private Optional<StatedScale> statedScale(String field) {
        return schema.holdsAmounts(target, field) && !cells(columns(field)).isEmpty()
                ? Optional.ofNullable(statedUnit(field).scale())
                : Optional.empty();
    }

    /** What the sheet says about the unit of all numbers of a field. */
    public StatedUnit statedUnit(String field) {
        return has(field)
                ? units.computeIfAbsent(
                        field, it -> statedUnits.ofColumn(columns(it).get(0)))
                : StatedUnit.NONE;
    }

    /** The reader for a field that holds a choice. It knows the answers about doubtful words. */
    public ChoiceWords choices(String field) {
        return choiceColumn(field)
                .map(ChoiceColumn::answered)
                .orElseGet(() -> Objects.requireNonNull(schema.choices(target, field), field));
    }

    private Optional<ChoiceColumn> choiceColumn(String field) {
        return Optional.ofNullable(schema.choices(target, field))
                .filter(_ -> has(field))
                .map(it -> new ChoiceColumn(this, columns(field).getFirst(), it));
    }

    /** The reader for the dates of a field. */
    public DateColumn dates(String field) {
        return dates.computeIfAbsent(field, it -> dates(dateColumns(it), heading(it), cells(dateColumns(it))));
    }

    /** A sheet with one row is a filled-in form, whose dates are decided together. */
    private List<Integer> dateColumns(String field) {
        return sheet.lines().size() > 1
                ? columns(field)
                : target.fields().stream()
                        .filter(it ->
                                it.type() == ImportField.Type.DATE || it.key().equals(field))
                        .flatMap(it -> columns(it.key()).stream())
                        .sorted()
                        .toList();
    }

    /** The reader for dates that an importer assembles from several columns or from their headings. */
    public DateColumn dates(List<Integer> columns, String heading, List<Cell> cells) {
        DateColumn reader = DateColumn.of(
                heading,
                Stream.concat(
                                sheet.header().stream(),
                                sheet.left().stream()
                                        .filter(it -> it.kind() == IgnoredPart.Kind.TITLE)
                                        .map(IgnoredPart::words))
                        .toList(),
                cells,
                answer(Answers.DATE_ORDER, columns, DateOrder.class),
                answer(Answers.PERIOD_KIND, columns, PeriodKind.class));
        boolean swapped = columns.stream()
                .anyMatch(it ->
                        NotationQuestions.SWAPPED.equals(answers.get(key(NotationQuestions.CONVERTED_DATES, it))));
        return swapped ? reader.restoringSwapped() : reader;
    }

    public List<Question> dateQuestions(List<Integer> columns, DateColumn reader) {
        return Stream.of(
                        question(Answers.DATE_ORDER, columns, reader.order(), reader.looksLocal() && looksLocal()),
                        question(Answers.PERIOD_KIND, columns, reader.periodKind(), false),
                        columns.stream()
                                .filter(it -> !schema.restoresDates(target))
                                .flatMap(this::swappedDates)
                                .limit(1))
                .flatMap(it -> it)
                .toList();
    }

    /** Whether neither the headings nor any column of numbers or dates points to a foreign notation. */
    private boolean looksLocal() {
        return LocalNotation.fitsHeadings(sheet.header())
                && target.fields().stream().filter(it -> has(it.key())).allMatch(it -> switch (it.type()) {
                    case TEXT -> true;
                    case NUMBER -> numbers(it.key()).looksLocal();
                    case DATE -> dates(it.key()).order().value() == DateOrder.DMY;
                });
    }

    /** All questions, answered or not. */
    public List<Question> questions() {
        if (questions == null) {
            questions = Stream.concat(Stream.ofNullable(blockQuestion), questionsAboutContent())
                    .toList();
        }
        return questions;
    }

    /** The size limits of an importer apply to the chosen block, so they must not prevent that choice. */
    private Stream<Question> questionsAboutContent() {
        try {
            return Stream.of(
                            columnQuestions(),
                            schema.questions(this).stream(),
                            conventionQuestions(),
                            struckOut().stream())
                    .flatMap(it -> it);
        } catch (TooLarge limit) {
            if (blockQuestion != null && blockQuestion.open()) {
                return Stream.empty();
            }
            throw limit;
        }
    }

    private Optional<Question> struckOut() {
        List<Integer> rows = sheet.lines().stream()
                .filter(it -> it.struckOut() && !schema.reviewsStruckOutRows())
                .map(Sheet.Line::number)
                .toList();
        return Question.aboutRows("struckOut", Message.of("import.doubt.struck-out"), rows, answers)
                .map(it -> it.withCode("STRUCK_OUT_ROW"));
    }

    public Stream<Question> openQuestions() {
        if (openQuestions == null) {
            openQuestions = questions().stream().filter(Question::open).toList();
        }
        return openQuestions.stream();
    }

    /** The questions that make a row invalid. Every importer checks them before it reads the row. */
    public Stream<Question> openQuestions(int row) {
        return openQuestions().filter(it -> it.concerns(row));
    }

    public boolean leavesOut(int row) {
        return questions().stream().anyMatch(it -> it.leavesOut(row));
    }

    /** The rows that no answer leaves out. */
    public List<Sheet.Line> lines() {
        return sheet.lines().stream().filter(it -> !leavesOut(it.number())).toList();
    }

    /** The columns that have data but no field. */
    public List<Integer> unusedColumns() {
        return IntStream.range(0, fields.size())
                .filter(it -> field(it) == null && hasData(it))
                .boxed()
                .toList();
    }

    boolean hasData(int column) {
        return sheet.lines().stream().anyMatch(it -> !it.cell(column).isEmpty());
    }

    /** The key of the answer that assigns a field to the column. */
    String columnKey(int column) {
        return key(COLUMN, column);
    }

    /** The keys of all answers about single columns. */
    Stream<String> answerKeys() {
        return Stream.concat(
                Stream.of(COLUMN, Answers.DECIMAL, Answers.DATE_ORDER, Answers.PERIOD_KIND)
                        .flatMap(name -> IntStream.range(0, fields.size()).mapToObj(it -> key(name, it))),
                columnQuestions.stream().map(ColumnQuestion::key));
    }

    /** The open questions about which column holds a field. Once answered, the field of each column shows the choice. */
    private Stream<Question> columnQuestions() {
        return columnQuestions.stream().filter(ColumnQuestion::open).map(it -> it.question(this));
    }

    /** The keys of the questions about columns that need no answer any more. */
    public List<String> settledColumnQuestions() {
        return columnQuestions.stream()
                .filter(it -> !it.open())
                .map(ColumnQuestion::key)
                .toList();
    }

    /** Names columns by heading and letter: "Meta (C), Avance (D)". */
    public String names(List<Integer> columns) {
        return columns.stream().map(this::name).collect(Collectors.joining(", "));
    }

    /** Like {@link #names}, but only the first and the last of many. */
    String span(List<Integer> columns) {
        return columns.size() <= ColumnGroup.MAX_LISTED
                ? names(columns)
                : name(columns.get(0)) + " … " + name(columns.getLast());
    }

    private String name(int column) {
        String heading = ColumnGroup.shorten(sheet.header().get(column));
        return heading.isEmpty() ? Sheet.letter(column) : heading + " (" + Sheet.letter(column) + ")";
    }

    private Stream<Question> conventionQuestions() {
        return target.fields().stream()
                .filter(it -> has(it.key()))
                .flatMap(it -> switch (it.type()) {
                    case TEXT ->
                        choiceColumn(it.key()).stream()
                                .flatMap(column -> column.questions(schema.listsSeveral(target, it.key())));
                    case NUMBER -> numberQuestions(it.key());
                    case DATE -> dateQuestions(dateColumns(it.key()), dates(it.key())).stream();
                })
                .distinct();
    }

    private Stream<Question> numberQuestions(String field) {
        List<Integer> columns = columns(field);
        ColumnFormat<DecimalSign> decimal = numbers(field).decimal();
        boolean local = decimal.assumed() && looksLocal() && !schema.mayHaveThreeDecimals(this, field);
        return Stream.concat(
                question(Answers.DECIMAL, columns, decimal, local),
                statedScale(field).stream()
                        .map(it -> NotationQuestions.scale(
                                        key(NotationQuestions.SCALE, columns.get(0)),
                                        span(columns),
                                        it,
                                        cells(columns).get(0).text(),
                                        answers)
                                .inColumns(columns)));
    }

    private Stream<Question> swappedDates(int column) {
        List<Integer> rows = SwappedDates.rows(sheet, column);
        return sheet.lines().stream()
                .filter(it -> !rows.isEmpty() && it.number() == rows.get(0))
                .map(it -> NotationQuestions.swappedDates(
                                key(NotationQuestions.CONVERTED_DATES, column), name(column), it.typed(column), answers)
                        .inColumns(List.of(column))
                        .inRows(rows));
    }

    /** Required fields without a column, and single fields with several. */
    List<Message> problems() {
        List<Message> problems = new ArrayList<>();
        for (ImportField field : target.fields()) {
            List<Integer> columns = columns(field.key());
            if (columns.isEmpty() && field.required()) {
                problems.add(Message.of("import.problem.missing", field.label()));
            } else if (columns.size() > 1 && !field.repeatable()) {
                problems.add(Message.of("import.problem.repeated", field.label(), names(columns)));
            }
        }
        return problems;
    }

    private <C extends Enum<C>> Stream<Question> question(
            String name, List<Integer> columns, ColumnFormat<C> format, boolean local) {
        return columns.stream()
                .limit(1)
                .flatMap(it -> NotationQuestions.format(key(name, it), span(columns), format, local).stream())
                .map(it -> it.inColumns(columns));
    }

    /** The answer for one of the columns, or else the one for the whole file. */
    private <E extends Enum<E>> @Nullable E answer(String name, List<Integer> columns, Class<E> type) {
        return answers.get(
                columns.stream()
                        .map(it -> key(name, it))
                        .filter(answers.values()::containsKey)
                        .findFirst()
                        .orElse(name),
                type);
    }

    private String key(String name, int column) {
        return answerKey(name, Sheet.letter(column));
    }

    /** The key of an answer about a column or row of this sheet, such as {@code row.7}. */
    public String answerKey(String name, String part) {
        return name + "." + keyPrefix + part;
    }

    /** The SHA-256 of the headings, which is the same for all files of one layout. */
    public String layout() {
        return DigestUtils.sha256Hex(
                sheet.header().stream().map(NameNormaliser::of).collect(Collectors.joining("\n")));
    }

    private List<Cell> cells(List<Integer> columns) {
        return columns.stream()
                .flatMap(it -> sheet.column(it).stream())
                .filter(it -> !NoValue.is(it))
                .limit(MAX_SAMPLE)
                .toList();
    }
}
