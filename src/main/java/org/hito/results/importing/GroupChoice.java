package org.hito.results.importing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Asks which group of an indicator's values to import. Those of several cities form one series only if the user says so. */
public final class GroupChoice {

    public static final String KEY = "group";

    private static final String ALL = "ALL";
    private static final Set<String> DIVIDING =
            Set.of(MeasurementField.GROUP.name(), MeasurementField.FIRM.name(), MeasurementField.TAX_ID.name());

    /** @param group may be empty */
    public record Value(int row, String series, String group) {}

    private final Set<String> divided = new HashSet<>();
    private final Question question;
    private final String chosen;

    public GroupChoice(String key, List<Value> values, Answers answers) {
        Map<String, String> firstGroups = new HashMap<>();
        for (Value value : values) {
            if (!firstGroups
                    .computeIfAbsent(value.series(), it -> value.group())
                    .equals(value.group())) {
                divided.add(value.series());
            }
        }
        List<Value> asked =
                values.stream().filter(it -> divided.contains(it.series())).toList();
        Stream<Question.Option> groups = asked.stream()
                .map(Value::group)
                .filter(it -> !it.isEmpty())
                .distinct()
                .limit(SeriesChoice.MAX_OPTIONS)
                .map(it -> new Question.Option(it, Message.text(it)));
        Question.Option all = new Question.Option(ALL, Message.of("measurement.import.all-groups"));
        question = Question.of(
                        key,
                        Message.of("measurement.import.which-group"),
                        Stream.concat(groups, Stream.of(all)).toList(),
                        answers)
                .inRows(asked.stream().map(Value::row).toList());
        chosen = question.chosen().map(Question.Option::value).orElse(ALL);
    }

    /** The columns that another importer leaves unused, and that would divide the series in a file of measurements. */
    public static List<Integer> columns(MappedSheet sheet, MessageSource texts) {
        if (sheet.unusedColumns().isEmpty()) {
            return List.of();
        }
        MeasurementSchema schema = new MeasurementSchema(texts, List.of());
        List<@Nullable String> fields = schema.proposeColumns(schema.targets().get(0), sheet.sheet(), Answers.NONE);
        return sheet.unusedColumns().stream()
                .filter(it -> it < fields.size() && DIVIDING.contains(Objects.toString(fields.get(it), "")))
                .toList();
    }

    /** Empty unless a series has several groups. */
    public Optional<Question> question() {
        return divided.isEmpty() ? Optional.empty() : Optional.of(question);
    }

    public boolean skips(Value value) {
        return divided.contains(value.series()) && !chosen.equals(ALL) && !chosen.equals(value.group());
    }
}
