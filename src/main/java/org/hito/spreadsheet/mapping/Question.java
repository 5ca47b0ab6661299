package org.hito.spreadsheet.mapping;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * A question to the user about something that a file does not settle. It has no default: the rows that it concerns are invalid
 * while it is open. It stays in the list once it is answered, so that the answer can be changed.
 *
 * @param key of the answer in {@link Answers}
 * @param code of the warning that reports it while it is open
 * @param columns counted from 0
 * @param rows the numbers of those that it concerns; empty if it concerns all
 */
public record Question(
        String key,
        Message text,
        List<Option> options,
        @Nullable String answer,
        Choice choice,
        String code,
        List<Integer> columns,
        Set<Integer> rows) {

    public static final String OPEN = "QUESTION_OPEN";

    /** The answer that imports doubtful rows as they are. */
    public static final String ENTRY = "ENTRY";

    public static final String LEAVE_OUT = "LEAVE_OUT";

    /** Separates the values of an answer with several. */
    public static final String SEPARATOR = "|";

    public enum Choice {
        ONE,
        SEVERAL,
        /** Several options, or no answer at all. */
        OPTIONAL
    }

    public Question(String key, Message text, List<Option> options, @Nullable String answer, Choice choice) {
        this(key, text, options, answer, choice, OPEN, List.of(), Set.of());
    }

    public Question(String key, Message text, List<Option> options, @Nullable String answer) {
        this(key, text, options, answer, Choice.ONE);
    }

    public record Option(String value, Message label) {

        public static Option of(Enum<?> constant) {
            return new Option(constant.name(), Message.of(constant));
        }
    }

    public static Question of(String key, Message text, List<Option> options, Answers answers) {
        return new Question(key, text, options, answers.get(key));
    }

    /** Asks whether some rows are imported as they are, or left out. */
    public static Question whetherToImport(String key, Message text, List<Integer> rows, Answers answers) {
        List<Option> options = List.of(
                new Option(LEAVE_OUT, Message.of("import.question.rows.leave-out")),
                new Option(ENTRY, Message.of("import.question.rows.import")));
        return of(key, text, options, answers).inRows(rows);
    }

    /** Like {@link #whetherToImport}, with a text that names the rows by number. Empty without rows. */
    public static Optional<Question> aboutRows(String key, Message doubt, List<Integer> rows, Answers answers) {
        return Remark.rowsName(rows)
                .map(it -> whetherToImport(key, Message.of("import.question.rows", it, doubt), rows, answers));
    }

    public Question withCode(String warning) {
        return new Question(key, text, options, answer, choice, warning, columns, rows);
    }

    public Question inColumns(List<Integer> indexes) {
        return new Question(key, text, options, answer, choice, code, indexes, rows);
    }

    public Question inRows(Collection<Integer> numbers) {
        return new Question(key, text, options, answer, choice, code, columns, Set.copyOf(numbers));
    }

    public boolean concerns(int row) {
        return rows.isEmpty() || rows.contains(row);
    }

    /** A question about some columns never leaves out a whole row. */
    public boolean leavesOut(int row) {
        return LEAVE_OUT.equals(answer) && columns.isEmpty() && rows.contains(row);
    }

    public Optional<Option> chosen() {
        return options.stream()
                .filter(it -> answer != null && tight(it.value()).equals(tight(answer)))
                .min(Comparator.comparing(it -> !it.value().equals(answer)));
    }

    /** The chosen options of any kind of question. */
    public List<Option> allChosen() {
        if (choice == Choice.ONE || answer == null) {
            return chosen().stream().toList();
        }
        List<String> values = List.of(tight(answer).split(Pattern.quote(SEPARATOR)));
        return options.stream().filter(it -> values.contains(tight(it.value()))).toList();
    }

    /** The API splits its parameter at commas, which drops the spaces around them. */
    private static String tight(String value) {
        return value.replace(", ", ",").replace(" ,", ",");
    }

    public boolean open() {
        return choice != Choice.OPTIONAL && allChosen().isEmpty();
    }

    /** Whether the answer says how all values of a column are written, and not what to import. */
    public boolean aboutNotation() {
        return Stream.of(Answers.DECIMAL, Answers.DATE_ORDER, Answers.PERIOD_KIND)
                .anyMatch(key::startsWith);
    }

    /** Tells a client how to answer. */
    public Remark unanswered() {
        return new Remark(
                code,
                text,
                null,
                columns.stream().map(Sheet::letter).toList(),
                rows.stream().sorted().toList(),
                key,
                options.stream().map(Option::value).toList());
    }

    /** The error of a row that waits for the answer. */
    public Message problem() {
        return Message.of("import.problem.open-question", text, key);
    }
}
