package org.hito.creation.questionnaire;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hito.command.FormVersion;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.creation.questionnaire.QuestionnaireExport.Field;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Every question of every step goes out, is answered in the file, and comes back with that answer. */
@AtDepth(Depth.CI)
@HitoTest
class WordRoundTripIT {

    private static final Path LIBRE_OFFICE = Path.of("/usr/bin/soffice");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    QuestionnaireExports exports;

    @Autowired
    JdbcClient jdbc;

    @TempDir
    Path folder;

    private int counter;

    /** @param text as a person writes it */
    private record Typed(JsonNode value, String text, List<String> labels) {}

    @Test
    void allStepsComeBackWithTheirAnswers() throws Exception {
        Stage stage = creation.registered();
        StepsClient team = new StepsClient(new Api(mvc, as), stage);
        int steps = 0;
        for (Phase phase : Phase.values()) {
            WordClient word = new WordClient(team, phase, exports);
            for (String language : List.of("en", "es")) {
                steps += roundTrip(word, language);
                jdbc.sql("DELETE FROM inbox_step_draft WHERE initiative = ?")
                        .param(stage.initiative())
                        .update();
                jdbc.sql("DELETE FROM inbox_draft WHERE task IN (SELECT id FROM inbox_task WHERE initiative = ?)")
                        .param(stage.initiative())
                        .update();
            }
            if (phase != Phase.IMPLEMENTATION) {
                creation.completeAllSteps(stage);
                assertChangesNothing(word, word.download("es"));
                creation.council(stage, Vote.APPROVE);
            }
        }
        assertThat(steps).isGreaterThanOrEqualTo(2 * 25);
    }

    private int roundTrip(WordClient word, String language) throws Exception {
        byte[] blank = word.download(language);
        assertChangesNothing(word, blank);
        Consultant consultant = new Consultant(blank);
        Map<String, ObjectNode> expected = new LinkedHashMap<>();
        Map<String, FormSchema> schemas = new HashMap<>();
        for (QuestionnaireExport.Step step : word.exportOf(blank).steps()) {
            JsonNode form = word.team()
                    .api()
                    .get(word.team().stage().director(), word.team().path(step.form()) + "/form");
            FormSchema schema = FormSchema.read(step.form(), form.path("schema").toString());
            schemas.put(step.form(), schema);
            expected.put(step.form(), fillIn(consultant, step, schema, language));
        }
        byte[] filled = consultant.save();

        JsonNode preview = word.upload(filled);
        for (byte[] saved : asEditorsSaveIt(filled)) {
            JsonNode other = word.upload(saved);
            assertThat(other.path("changes")).isEqualTo(preview.path("changes"));
            assertThat(WordClient.unread(other)).isEqualTo(WordClient.unread(preview));
        }
        assertThat(WordClient.unread(preview))
                .filteredOn(it -> !it.startsWith("NOT_ASKED"))
                .isEmpty();
        assertThat(preview.path("conflicts")).isEmpty();
        assertThat(word.confirm(preview).path("changes")).isEqualTo(preview.path("changes"));

        expected.forEach((form, answers) -> assertHas(
                form, word.team().data(form), schemas.get(form).withoutHidden(answers, answers.objectNode())));
        assertThat(word.upload(filled).path("changes"))
                .as("the same file again")
                .isEmpty();
        assertChangesNothing(word, word.download(language));
        return expected.size();
    }

    private void assertChangesNothing(WordClient word, byte[] file) throws Exception {
        for (byte[] saved : asEditorsSaveIt(file)) {
            JsonNode preview = word.upload(saved);
            assertThat(preview.path("changes")).isEmpty();
            assertThat(preview.path("conflicts")).isEmpty();
            assertThat(preview.path("unread")).isEmpty();
        }
    }

    /** Rows that a step carries from earlier steps may stand beside the written ones. */
    private static void assertHas(String place, JsonNode actual, JsonNode expected) {
        expected.forEachEntry((key, value) -> {
            if (value.path(0).isObject()) {
                for (JsonNode row : value) {
                    assertThat(actual.path(key).valueStream().filter(it -> has(it, row)))
                            .as("%s.%s has %s in %s", place, key, row, actual.path(key))
                            .hasSize(1);
                }
            } else {
                assertThat(FormVersion.isSame(actual.path(key), value))
                        .as("%s.%s is %s, not %s", place, key, value, actual.path(key))
                        .isTrue();
            }
        });
    }

    private static boolean has(JsonNode row, JsonNode expected) {
        return expected.propertyStream().allMatch(it -> FormVersion.isSame(row.path(it.getKey()), it.getValue()));
    }

    private List<byte[]> asEditorsSaveIt(byte[] file) throws Exception {
        List<byte[]> saved = new ArrayList<>(List.of(Consultant.textOnly(file), Consultant.tracked(file)));
        if (Depth.isThorough() && Files.isExecutable(LIBRE_OFFICE)) {
            Path original = Files.write(folder.resolve("file.docx"), file);
            Process conversion = new ProcessBuilder(
                            LIBRE_OFFICE.toString(),
                            "-env:UserInstallation=" + folder.resolve("profile").toUri(),
                            "--headless",
                            "--convert-to",
                            "docx:MS Word 2007 XML",
                            "--outdir",
                            folder.resolve("saved").toString(),
                            original.toString())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(conversion.waitFor(Duration.ofMinutes(2))).isTrue();
            saved.add(Files.readAllBytes(folder.resolve("saved/file.docx")));
        }
        return saved;
    }

    private ObjectNode fillIn(
            Consultant consultant, QuestionnaireExport.Step step, FormSchema schema, String language) {
        ObjectNode answers = JsonMapper.shared().createObjectNode();
        for (QuestionnaireExport.Question question : step.questions()) {
            FormField field = schema.field(question.field().path()).orElseThrow();
            typed(field, question.field(), language).ifPresent(it -> {
                answers.set(field.key(), it.value());
                if (question.text().contains("☐")) {
                    consultant.mark(question.code(), it.labels());
                } else {
                    consultant.answer(question.code(), it.text());
                }
            });
        }
        for (QuestionnaireExport.Table table : step.lists()) {
            FormField list = schema.field(table.list().path()).orElseThrow();
            int rows = list.hasOwnRows()
                    ? Math.min(3, table.rows().size()) + 2
                    : table.rows().size();
            for (int i = 0; i < rows; i++) {
                ObjectNode row = answers.withArrayProperty(list.key()).addObject();
                for (Field column : table.columns()) {
                    FormField field = schema.field(column.path()).orElseThrow();
                    Typed typed = typed(field, column, language).orElse(null);
                    if (typed != null) {
                        row.set(field.key(), typed.value());
                        consultant.cell(table.code(), i, column.label(), typed.text());
                    }
                }
            }
        }
        return answers;
    }

    private Optional<Typed> typed(FormField field, Field printed, String language) {
        int n = ++counter;
        JsonMapper json = JsonMapper.shared();
        List<FormOption> choices = printed.choices();
        if (field.readonly() || field.type() == FieldType.FILES || (field.type().isChoice() && choices.isEmpty())) {
            return Optional.empty();
        }
        if (!choices.isEmpty()) {
            List<FormOption> chosen = IntStream.range(0, field.type().isMultipleChoice() ? 2 : 1)
                    .mapToObj(it -> choices.get((n + it) % choices.size()))
                    .toList();
            List<String> values = chosen.stream().map(FormOption::value).toList();
            List<String> labels = chosen.stream().map(FormOption::label).toList();
            Object value = field.type() == FieldType.CHECKBOX
                    ? Boolean.valueOf(values.getFirst())
                    : field.type().isMultipleChoice() ? values : values.getFirst();
            return Optional.of(new Typed(json.valueToTree(value), String.join("; ", labels), labels));
        }
        Locale locale = Locale.of(language);
        LocalDate day = LocalDate.of(2026, 1, 1).plusDays(n % 300);
        BigDecimal number = field.money()
                ? BigDecimal.valueOf(1_250_000L * n)
                : BigDecimal.valueOf(10L * n + 5, 1)
                        .setScale(Math.min(1, field.validation().decimalDigits()), RoundingMode.DOWN);
        String prose = field.properties().containsKey("example")
                ? "1082"
                : "Respuesta " + n + " & <más>" + (field.type() == FieldType.TEXTAREA ? "\n\nOtro párrafo." : "");
        return Optional.of(
                switch (field.type()) {
                    case DATE ->
                        new Typed(
                                json.valueToTree(day.toString()),
                                day.format(
                                        n % 2 == 0
                                                ? DateTimeFormatter.ofPattern("d/M/yyyy")
                                                : DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM)
                                                        .withLocale(locale)),
                                List.of());
                    case NUMBER ->
                        new Typed(
                                json.valueToTree(number),
                                NumberFormat.getInstance(locale).format(number),
                                List.of());
                    default -> new Typed(json.valueToTree(prose), prose, List.of());
                });
    }
}
