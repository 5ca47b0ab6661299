package org.hito.spreadsheet.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DecimalSign;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MappingTest {

    private static final ImportTarget SALES = target(
            "sales",
            field("name", ImportField.Type.TEXT).asRequired(),
            field("day", ImportField.Type.DATE),
            field("price", ImportField.Type.NUMBER),
            field("weight", ImportField.Type.NUMBER),
            field("month", ImportField.Type.NUMBER).asRepeatable());
    private static final ImportTarget TERM =
            target("term", field("start", ImportField.Type.DATE), field("end", ImportField.Type.DATE));

    @Test
    void asksOnlyAboutTheColumnThatIsAmbiguous() {
        Mapping mapping = map("name;price;weight\na;6.164;6.164\nb;7.25;12");

        assertThat(first(mapping, "price")).isEqualByComparingTo("6.16");
        assertThat(first(mapping, "weight")).isEqualByComparingTo("6164");
        assertThat(mapping.settled()).isFalse();
        assertThat(mapping.remarks()).singleElement().satisfies(it -> {
            assertThat(it.code()).isEqualTo("QUESTION_OPEN");
            assertThat(it.question()).isEqualTo("decimal.C");
            assertThat(it.options()).containsExactly("COMMA", "POINT");
        });
    }

    @Test
    void anAnswerForAColumnOverridesTheOneForTheFile() {
        Answers answers =
                new ImportOptions(DecimalSign.COMMA, null, null, null, null, List.of("decimal.C:POINT")).toAnswers();
        Mapping mapping = map("name;price;weight\na;6.164;6.164").with(answers);

        assertThat(first(mapping, "price")).isEqualByComparingTo("6164");
        assertThat(first(mapping, "weight")).isEqualByComparingTo("6.16");
        assertThat(mapping.remarks()).isEmpty();
        assertThat(mapping.sheet().questions()).extracting(Question::answer).containsExactly("COMMA", "POINT");
    }

    @Test
    void asksOnceAboutTheColumnsOfARepeatableFieldAndFoldsThem() {
        Mapping mapping = map("name" + ";month".repeat(110) + "\na" + ";1.250".repeat(110));

        assertThat(mapping.openQuestions()).hasSize(1);
        assertThat(ColumnGroup.of(mapping.sheet()))
                .extracting(it -> it.columns().size())
                .containsExactly(1, 110);
    }

    @Test
    void neverChoosesBetweenTwoColumnsForOneField() {
        Mapping mapping = map("name;Price;PRICE\na;1;2");
        assertThat(mapping.problems())
                .containsExactly(Message.of("import.problem.repeated", "price", "Price (B), PRICE (C)"));

        Mapping corrected = mapping.with(Answers.NONE.with("column.B", ""));
        assertThat(corrected.settled()).isTrue();
        assertThat(first(corrected, "price")).isEqualByComparingTo("2");
    }

    @Test
    void asksWhichOfTwoColumnsHoldsAField() {
        Mapping mapping = withRivalNames("name;firm;copy;blank\nAna;Redes;Ana;");

        assertThat(mapping.sheet().columns("name")).containsExactly(0);
        assertThat(mapping.remarks()).first().satisfies(it -> {
            assertThat(it.code()).isEqualTo("QUESTION_OPEN");
            assertThat(it.question()).isEqualTo("columnFor.name");
            assertThat(it.options()).containsExactly("A", "B");
        });
        Answers page = Answers.NONE.with("column.A", "name").with("column.B", "");
        assertThat(mapping.with(page).settled()).isFalse();
        assertThat(mapping.with(page.with("columnFor.name", "ASSIGNED")).settled())
                .isTrue();
        for (Answers answers : List.of(
                page.with("columnFor.name", "B"),
                Answers.NONE.with("column.A", "").with("column.B", "name"),
                Answers.NONE.withColumns(List.of("", "name")))) {
            assertThat(mapping.with(answers).settled()).isTrue();
            assertThat(mapping.with(answers).sheet().columns("name")).containsExactly(1);
        }
        assertThat(withRivalNames("name;firm;copy;blank\nAna;ANA;Ana;").settled())
                .isTrue();
    }

    private static Mapping withRivalNames(String text) {
        ImportSchema schema = new ImportSchema() {
            @Override
            public List<ImportTarget> targets() {
                return List.of(SALES);
            }

            @Override
            public List<ColumnChoice> columnChoices(ImportTarget target, Sheet sheet, List<@Nullable String> proposed) {
                return List.of(ColumnChoice.between("name", List.of(0, 1, 2, 3)));
            }
        };
        return Mapping.of(schema, List.of(new SheetReader().paste(text)), Answers.NONE);
    }

    @Test
    void namesMissingFieldsAndUnusedColumns() {
        Mapping mapping = map("colour;price;fax;weight\nred;1;;2");

        assertThat(mapping.problems()).containsExactly(Message.of("import.problem.missing", "name"));
        assertThat(mapping.remarks())
                .extracting(it -> it.code() + it.columns())
                .containsExactly("UNUSED_COLUMN[A]", "EMPTY_COLUMN[C]");
    }

    @Test
    void reportsMistypedAnswers() {
        Mapping mapping = map("name;price\na;1");

        assertThat(mapping.with(Answers.NONE.with("decimal.Z", "POINT")).remarks())
                .extracting(Remark::code)
                .containsExactly("UNKNOWN_ANSWER");
        assertThatThrownBy(() -> mapping.with(Answers.NONE.with("column.B", "cost")))
                .isInstanceOf(BadInput.class);
        assertThatThrownBy(() ->
                        mapping.with(Answers.NONE.with("decimal.B", "DOT")).settled())
                .isInstanceOf(BadInput.class);
    }

    @Test
    void assignsSeveralSheetsAndAsksOnceAboutTheDatesOfAForm() {
        Mapping mapping = Mapping.of(
                () -> List.of(SALES, TERM),
                Stream.of("what;cost\na;1", "start;end\n01/02/2024;03/04/2024")
                        .map(new SheetReader()::paste)
                        .toList(),
                Answers.NONE);

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("dateOrder.2.A");
        assertThat(mapping.remarks()).extracting(Remark::code).containsExactly("QUESTION_OPEN", "SHEET");

        Mapping corrected =
                mapping.with(new Answers(Map.of("sheet.1", "sales", "column.1.A", "name", "dateOrder.2.A", "MDY")));
        assertThat(corrected.settled()).isTrue();
        assertThat(corrected.sheets().get(1).dates("end").order().value()).isEqualTo(DateOrder.MDY);
    }

    @Test
    void showsARepeatedProblemOnceWithItsRows() {
        List<ProblemGroup> groups = ProblemGroup.of(IntStream.rangeClosed(2, 826)
                .mapToObj(row -> new ProblemGroup.Occurrence(
                        row, "NIT", row == 3 ? "missing" : "«x" + row + "» invalid", "x" + row)));

        assertThat(groups)
                .extracting(it -> it.count() + " " + it.message() + ": " + it.rowRanges())
                .containsExactly("824 «x2» invalid: 2, 4–826", "1 missing: 3");
    }

    @Test
    void joinsManyHiddenRowsInOneRemark() {
        List<IgnoredPart> hidden = IntStream.range(2, 502)
                .mapToObj(row -> new IgnoredPart(IgnoredPart.Kind.HIDDEN_ROW, row, "a"))
                .toList();

        assertThat(Remark.ofLeftOut(hidden)).extracting(it -> it.rows().size()).containsExactly(500);
    }

    private static Mapping map(String text) {
        return Mapping.of(() -> List.of(SALES), List.of(new SheetReader().paste(text)), Answers.NONE);
    }

    private static @Nullable BigDecimal first(Mapping mapping, String field) {
        MappedSheet mapped = mapping.sheet();
        return mapped.numbers(field)
                .read(mapped.cell(mapped.sheet().lines().get(0), field), "")
                .value();
    }

    private static ImportField field(String key, ImportField.Type type) {
        return ImportField.of(key, Message.text(key), type);
    }

    private static ImportTarget target(String key, ImportField... fields) {
        Vocabulary<String> headings = new Vocabulary<>();
        Stream.of(fields).forEach(it -> headings.add(it.key(), List.of(it.key())));
        return new ImportTarget(key, Message.text(key), List.of(fields), headings);
    }
}
