package org.hito.spreadsheet.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.hito.platform.i18n.MessageBundles;
import org.hito.results.importing.MeasurementSchema;
import org.hito.results.importing.TestIndicators;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.MessageSource;

/**
 * Tests that the measurement import returns exactly the values that a randomly generated table was written with, either
 * at once or after its questions are answered correctly. {@code -Dtables=20000} tries more tables, and
 * {@code -Dtables.seed} sets the first seed.
 */
class RandomTablesTest {

    private static final int TABLES = Integer.getInteger("tables", Depth.of(100, 400));
    private static final long FIRST_SEED = Long.getLong("tables.seed", 0);
    private static final MessageSource TEXTS = MessageBundles.of("i18n/results");

    @Test
    void everyTableGivesItsOwnValuesAndMostNeedNoQuestion() throws IOException {
        int asked = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + TABLES; seed++) {
            asked += checkImport(seed) ? 1 : 0;
        }
        assertThat(asked).as("tables with a question").isLessThan(TABLES * 2 / 5);
    }

    /** Values that look like years, a first column of remarks, quoted commas around a line break, and one quarter per year. */
    @ParameterizedTest
    @ValueSource(longs = {1375, 2379, 7749, 14707})
    void rareTablesGiveTheirOwnValues(long seed) throws IOException {
        checkImport(seed);
    }

    /** Returns whether the importer asked anything. */
    private static boolean checkImport(long seed) throws IOException {
        RandomTable table = new RandomTable(seed);
        MeasurementSchema schema = new MeasurementSchema(
                TEXTS,
                RandomTable.SERIES.stream()
                        .map(it -> TestIndicators.of(it.name(), it.unit()))
                        .toList());
        Mapping mapping =
                Mapping.of(schema, List.of(new SheetReader().open(table.fileName(), table.save())), Answers.NONE);
        boolean asked = !mapping.settled();
        if (asked) {
            mapping = answered(mapping, table);
        }

        String description = "seed " + seed + ", " + table;
        assertThat(mapping.problems()).as("%s", description).isEmpty();
        assertThat(mapping.openQuestions()).as("%s", description).isEmpty();
        assertThat(schema.read(mapping.sheet()).values())
                .map(it -> new RandomTable.Value(
                        it.indicator() == null ? null : it.indicator().name(),
                        it.date(),
                        it.amount().value() == null ? null : it.amount().value().setScale(2)))
                .as("%s", description)
                .containsExactlyInAnyOrderElementsOf(table.values());
        return asked;
    }

    /** Answers only what is asked, so that an answer cannot hide a silent guess. */
    private static Mapping answered(Mapping proposed, RandomTable table) {
        Mapping mapping = proposed.problems().isEmpty()
                        || !proposed.sheet().sheet().header().contains(table.valueHeading())
                ? proposed
                : proposed.with(Answers.NONE.with(MeasurementSchema.VALUE_COLUMN_ANSWER, table.valueHeading()));
        Answers answers = Answers.NONE;
        for (Question question : mapping.openQuestions()) {
            answers = answers.with(question.key(), trueAnswer(question, table));
        }
        return mapping.with(answers);
    }

    private static String trueAnswer(Question question, RandomTable table) {
        return switch (question.key().replaceFirst("\\..*", "")) {
            case Answers.DECIMAL -> table.decimalComma() ? "COMMA" : "POINT";
            case Answers.DATE_ORDER -> table.monthFirst() ? "MDY" : "DMY";
            case Answers.PERIOD_KIND ->
                Map.of(1, "MONTH", 3, "QUARTER", 6, "SEMESTER").get(table.monthsPerPeriod());
            case MeasurementSchema.INDICATOR_ANSWER -> table.values().get(0).indicator();
            default -> null;
        };
    }
}
