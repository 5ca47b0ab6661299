package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DecimalSign;
import org.hito.form.typed.PeriodKind;
import org.hito.platform.NameNormaliser;
import org.hito.platform.Sha256;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.ColumnFormat;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.SwappedDates;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * An uploaded sheet whose columns have been mapped to the fields of an {@link ImportTarget}. Importers read its cells
 * by field. Columns are counted from 0.
 */
public final class MappedSheet {

    private static final String COLUMN = "column";
    private static final String SCALE = "scale";
    private static final String AS_WRITTEN = "AS_WRITTEN";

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

    /** @param keyPrefix what precedes the column letter in the key of an answer */
    MappedSheet(Sheet sheet, ImportTarget target, ImportSchema schema, Answers answers, String keyPrefix) {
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
            int zeros = statedScale(it)
                    .filter(scale -> scale.name()
                            .equals(answers.get(key(SCALE, columns(it).get(0)))))
                    .map(StatedScale::zeros)
                    .orElse(0);
            return schema.holdsAmounts(target, it) ? column.stated(zeros, NamedCurrency.in(heading(it))) : column;
        });
    }

    /** What the heading of a column of amounts, or else a title or a footnote, says about their scale. */
    private Optional<StatedScale> statedScale(String field) {
        if (!schema.holdsAmounts(target, field) || cells(columns(field)).isEmpty()) {
            return Optional.empty();
        }
        Stream<String> notes = sheet.left().stream()
                .filter(it -> it.kind() == IgnoredPart.Kind.TITLE || it.kind() == IgnoredPart.Kind.FOOTNOTE)
                .map(IgnoredPart::words);
        return Stream.concat(Stream.of(heading(field)), notes)
                .flatMap(it -> StatedScale.in(it).stream())
                .findFirst();
    }

    private Question scaleQuestion(String field, StatedScale scale) {
        List<Integer> columns = columns(field);
        String example = cells(columns).get(0).text();
        String key = key(SCALE, columns.get(0));
        return new Question(
                key,
                Message.of("import.question", span(columns), example),
                List.of(
                        new Question.Option(scale.name(), Message.of("StatedScale." + scale, example)),
                        new Question.Option(AS_WRITTEN, Message.of("StatedScale.AS_WRITTEN", example))),
                answers.get(key),
                Remark.of("SCALE_ASSUMED", Message.of("import.warning.SCALE_ASSUMED", span(columns), example))
                        .inColumns(columns));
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
        return DateColumn.of(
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
    }

    public List<Question> dateQuestions(List<Integer> columns, DateColumn reader) {
        return Stream.concat(
                        question(Answers.DATE_ORDER, "DATE_ORDER_ASSUMED", columns, reader.order()),
                        question(Answers.PERIOD_KIND, "PERIOD_KIND_ASSUMED", columns, reader.periodKind()))
                .toList();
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
    Stream<Question> columnQuestions() {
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
                : name(columns.get(0)) + " … " + name(columns.get(columns.size() - 1));
    }

    private String name(int column) {
        String heading = ColumnGroup.shorten(sheet.header().get(column));
        return heading.isEmpty() ? Sheet.letter(column) : heading + " (" + Sheet.letter(column) + ")";
    }

    Stream<Question> conventionQuestions() {
        return target.fields().stream()
                .filter(it -> has(it.key()))
                .flatMap(it -> switch (it.type()) {
                    case TEXT -> Stream.empty();
                    case NUMBER ->
                        Stream.concat(
                                question(
                                        Answers.DECIMAL,
                                        "DECIMAL_ASSUMED",
                                        columns(it.key()),
                                        numbers(it.key()).decimal()),
                                statedScale(it.key()).map(scale -> scaleQuestion(it.key(), scale)).stream());
                    case DATE -> dateQuestions(dateColumns(it.key()), dates(it.key())).stream();
                })
                .distinct();
    }

    /** The columns in which a spreadsheet program may have swapped day and month. */
    Stream<Remark> swappedDates() {
        return IntStream.range(0, fields.size()).boxed().flatMap(column -> {
            ImportField field = field(column);
            List<Integer> rows = field == null || field.type() == ImportField.Type.NUMBER
                    ? List.of()
                    : SwappedDates.rows(sheet, column);
            Message text = Message.of("import.warning.DATES_SWAPPED", name(column), RowRanges.of(rows));
            return rows.isEmpty()
                    ? Stream.empty()
                    : Stream.of(Remark.of("DATES_SWAPPED", text)
                            .inColumns(List.of(column))
                            .inRows(rows));
        });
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
            String name, String code, List<Integer> columns, ColumnFormat<C> columnFormat) {
        if (columnFormat.example().isEmpty() || columnFormat.basis() == ColumnFormat.Basis.SETTLED) {
            return Stream.empty();
        }
        Map<C, String> readings = columnFormat.readings(LocaleContextHolder.getLocale());
        Function<C, Message> label =
                it -> reading(it, columnFormat.example(), readings.getOrDefault(it, columnFormat.example()));
        Message assumption = Message.of(
                "import.warning.assumed", span(columns), columnFormat.example(), label.apply(columnFormat.value()));
        return Stream.of(new Question(
                key(name, columns.get(0)),
                Message.of("import.question", span(columns), columnFormat.example()),
                readings.keySet().stream()
                        .sorted()
                        .map(it -> new Question.Option(it.name(), label.apply(it)))
                        .toList(),
                columnFormat.assumed() ? null : columnFormat.value().name(),
                Remark.of(code, assumption).inColumns(columns)));
    }

    private static Message reading(Enum<?> option, String example, String exact) {
        return option instanceof DecimalSign sign
                ? DecimalWording.of(sign, example, exact)
                : Message.of("import.reading." + option.name(), exact);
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
        return Sha256.hex(sheet.header().stream().map(NameNormaliser::of).collect(Collectors.joining("\n")));
    }

    private List<Cell> cells(List<Integer> columns) {
        return columns.stream()
                .flatMap(it -> sheet.column(it).stream())
                .filter(it -> !NoValue.is(it))
                .limit(MAX_SAMPLE)
                .toList();
    }
}
