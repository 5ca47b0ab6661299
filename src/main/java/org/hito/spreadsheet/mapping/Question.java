package org.hito.spreadsheet.mapping;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A question to the user about something ambiguous in a file. It stays in the list once it is answered, so that the answer
 * can be changed.
 *
 * @param key of the answer in {@link Answers}
 * @param assumption the answer that the API assumes if none is given; null if there is none
 */
public record Question(
        String key,
        Message text,
        List<Option> options,
        @Nullable String answer,
        @Nullable Remark assumption,
        Choice choice) {

    /** Separates the values of an answer with several. */
    public static final String SEPARATOR = "|";

    public enum Choice {
        ONE,
        SEVERAL,
        /** Several options, or no answer at all. */
        OPTIONAL
    }

    public Question(
            String key, Message text, List<Option> options, @Nullable String answer, @Nullable Remark assumption) {
        this(key, text, options, answer, assumption, Choice.ONE);
    }

    public record Option(String value, Message label) {

        public static Option of(Enum<?> constant) {
            return new Option(constant.name(), Message.of(constant));
        }
    }

    public static Question of(String key, Message text, List<Option> options, Answers answers) {
        return new Question(key, text, options, answers.get(key), null);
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

    /** The warning for a caller who has not answered. */
    public Remark unanswered() {
        return (assumption == null ? Remark.of("QUESTION_OPEN", text) : assumption).answeredBy(this);
    }
}
