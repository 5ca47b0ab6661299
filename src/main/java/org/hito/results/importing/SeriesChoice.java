package org.hito.results.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * Decides which indicator each named series of values in an uploaded sheet of measurements belongs to. The user is
 * asked about names that match no indicator.
 */
final class SeriesChoice {
    private static final String SKIP = "SKIP";
    private static final int MAX_QUESTIONS = 10;
    static final int MAX_OPTIONS = 1_500;

    private final IndicatorNames indicators;
    private final Answers answers;
    private final List<Question> questions = new ArrayList<>();
    private final Map<String, Indicator> chosen = new HashMap<>();
    private final Set<String> skipped = new HashSet<>();
    private final GroupChoice groups;

    SeriesChoice(List<ValueCell> cells, IndicatorNames indicators, Answers answers) {
        this.indicators = indicators;
        this.answers = answers;
        groups = new GroupChoice(
                GroupChoice.KEY, cells.stream().map(SeriesChoice::grouped).toList(), answers);
        groups.question().ifPresent(questions::add);
        Map<String, Integer> firstRows = new LinkedHashMap<>();
        cells.forEach(it -> firstRows.putIfAbsent(it.series(), it.row()));
        List<String> unknown = firstRows.keySet().stream()
                .filter(it -> it.isEmpty() ? firstRows.size() == 1 : !indicators.knows(it))
                .toList();
        if (unknown.isEmpty() || indicators.all().isEmpty()) {
            return;
        }
        boolean noneKnown = firstRows.keySet().stream().noneMatch(indicators::knows);
        boolean catalogue = noneKnown && unknown.size() > MAX_QUESTIONS && unknown.size() <= MAX_OPTIONS;
        if (firstRows.size() == 1) {
            ask(MeasurementSchema.INDICATOR_ANSWER, unknown.get(0), false);
        } else if (catalogue || answers.get(MeasurementSchema.SERIES_ANSWER) != null) {
            askForOne(unknown);
        } else if (unknown.size() <= MAX_QUESTIONS) {
            unknown.forEach(it -> ask(MeasurementSchema.INDICATOR_ANSWER + "." + firstRows.get(it), it, true));
        }
    }

    private static GroupChoice.Value grouped(ValueCell cell) {
        return new GroupChoice.Value(cell.row(), cell.series(), cell.group());
    }

    /** Of a long list, such as all countries, one series is imported. */
    private void askForOne(List<String> names) {
        Question which = Question.of(
                MeasurementSchema.SERIES_ANSWER,
                Message.of("measurement.import.which-series"),
                names.stream()
                        .map(it -> new Question.Option(it, Message.text(it)))
                        .toList(),
                answers);
        questions.add(which);
        String series = which.chosen().map(Question.Option::value).orElse("");
        ask(MeasurementSchema.INDICATOR_ANSWER, series, false);
        if (which.open()) {
            chosen.clear();
        } else {
            names.stream().filter(it -> !it.equals(series)).forEach(skipped::add);
        }
    }

    private void ask(String key, String series, boolean skippable) {
        String answer = answers.values().getOrDefault(key, "");
        List<Question.Option> options = new ArrayList<>();
        indicators
                .all()
                .forEach(it -> options.add(
                        new Question.Option(it.id().toString(), Message.text(IndicatorNames.withUnit(it)))));
        if (skippable) {
            options.add(new Question.Option(SKIP, Message.of("measurement.import.skip")));
        }
        if (skippable && answer.equals(SKIP)) {
            skipped.add(series);
        }
        Optional<Indicator> indicator = indicators.find(answer);
        indicator.ifPresent(it -> chosen.put(series, it));
        Message text = Message.of(
                series.isEmpty() ? "measurement.import.which-indicator" : "measurement.import.which-indicator.named",
                series);
        questions.add(Question.of(
                key,
                text,
                options,
                answers.with(key, indicator.map(Indicator::id).orElse(null))));
    }

    /** Such a question needs no error of its own, because its values have no indicator while it is open. */
    static boolean isAboutIndicator(Question question) {
        return question.key().startsWith(MeasurementSchema.INDICATOR_ANSWER)
                || question.key().equals(MeasurementSchema.SERIES_ANSWER);
    }

    List<Question> questions() {
        return questions;
    }

    boolean skips(ValueCell cell) {
        return skipped.contains(cell.series()) || groups.skips(grouped(cell));
    }

    /** A unit column distinguishes indicators of the same name. */
    @Nullable
    Indicator indicator(ValueCell cell) {
        return Optional.ofNullable(chosen.get(cell.series()))
                .or(() -> indicators.find(cell.series()))
                .or(() -> indicators
                        .find(cell.series() + " (" + cell.unit() + ")")
                        .filter(indicators.matching(cell.series())::contains))
                .orElse(null);
    }
}
