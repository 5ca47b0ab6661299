package org.hito.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.JSON;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares Hito's hide conditions with form-js, which shows forms in Camunda Modeler. Conditions that name null are Hito's own. */
@AtDepth(Depth.CI)
class HideConditionsInFormJsTest {

    private static final int CASES = 1_500;
    private static final String OPTIONS = "'values':[{'value':'A','label':'A'},{'value':'B','label':'B'}]";

    /** A question, with the answers that it can get and the tests that can be made of it. */
    private record Question(String key, String settings, List<String> answers, List<String> tests) {}

    private static final List<String> OF_TEXT = List.of(
            "%s = \"\"",
            "%s != \"\"",
            "%s = \"ab\"",
            "%s != \"ab\"",
            "%s < \"b\"",
            "%s in (\"\", \"c\")",
            "%s in [\"ab\", \"c\"]",
            "contains(%s, \"a\")",
            "starts with(%s, \"a\")",
            "ends with(%s, \"b\")",
            "string length(%s) = 0",
            "string length(%s) > 1");
    private static final List<String> OF_NUMBER = List.of(
            "%s = 0",
            "%s != 5",
            "%s > 2",
            "%s <= 5",
            "%s >= -1",
            "%s in [1..5]",
            "%s in (0..5)",
            "%s in (0, 5)",
            "%s in (> 2)",
            "%s in (0, [2..3])");
    private static final List<String> OF_CHOICE =
            List.of("%s = \"A\"", "%s != \"A\"", "%s = \"\"", "%s != \"\"", "%s in (\"A\", \"B\")");
    private static final List<String> OF_LIST =
            List.of("count(%s) = 0", "count(%s) > 1", "list contains(%s, \"A\")", "\"A\" in %s");
    private static final List<Question> QUESTIONS = List.of(
            new Question("line", "'type':'textfield'", List.of("''", "'ab'", "'c'"), OF_TEXT),
            new Question("prose", "'type':'textarea'", List.of("''", "'ab'", "'c'"), OF_TEXT),
            new Question("figure", "'type':'number','decimalDigits':1", List.of("0", "5", "2.5"), OF_NUMBER),
            new Question("radio", "'type':'radio'," + OPTIONS, List.of("'A'", "'B'"), OF_CHOICE),
            new Question("select", "'type':'select'," + OPTIONS, List.of("'A'", "'B'"), OF_CHOICE),
            new Question("ticks", "'type':'checklist'," + OPTIONS, List.of("[]", "['A']", "['A','B']"), OF_LIST),
            new Question("tags", "'type':'taglist'," + OPTIONS, List.of("[]", "['B']"), OF_LIST),
            new Question(
                    "tick",
                    "'type':'checkbox'",
                    List.of("true", "false"),
                    List.of("%s", "%s = true", "%s = false", "%s != true")));

    private final Random random = new Random(75);

    @Test
    void generatedConditionsHideWhatFormJsHides() throws IOException, InterruptedException {
        List<ObjectNode> cases =
                IntStream.range(0, CASES).mapToObj(it -> generate()).toList();

        JsonNode expected = askFormJs(cases);

        List<String> differences = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            ObjectNode one = cases.get(i);
            if (hides(one) != expected.get(i).asBoolean()) {
                differences.add(one.path("summary").asString() + ": form-js says " + expected.get(i));
            }
        }
        assertThat(differences).isEmpty();
        assertThat(expected.valueStream().filter(JsonNode::asBoolean).count()).isBetween(CASES / 5L, CASES * 4L / 5);
    }

    /** One or two questions that may be unanswered or hidden, and a required one whose condition reads them. */
    private ObjectNode generate() {
        List<Question> asked = random.ints(0, QUESTIONS.size())
                .distinct()
                .limit(1 + random.nextInt(2))
                .mapToObj(QUESTIONS::get)
                .toList();
        ObjectNode data = JSON.createObjectNode();
        List<String> components = new ArrayList<>();
        List<String> tests = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (Question question : asked) {
            boolean hide = random.nextInt(6) == 0;
            components.add("{'key':'%s','label':'?',%s%s}"
                    .formatted(question.key(), question.settings(), hide ? ",'conditional':{'hide':'=true'}" : ""));
            if (hide) {
                hidden.add(question.key());
            } else if (random.nextBoolean()) {
                data.setAll(TestForms.json("{'%s':%s}".formatted(question.key(), pick(question.answers()))));
            }
            tests.add(negateSometimes(pick(question.tests()).formatted(question.key())));
        }
        String condition = "=" + negateSometimes(String.join(random.nextBoolean() ? " and " : " or ", tests));
        components.add("{'type':'textfield','key':'last','label':'?','validate':{'required':true}}");
        ObjectNode form = (ObjectNode) JSON.readTree(TestForms.formJson(components.toArray(String[]::new)));
        ((ObjectNode) form.path("components").get(asked.size()))
                .putObject("conditional")
                .put("hide", condition);
        ObjectNode generated = JSON.createObjectNode().put("summary", condition + " " + data + " hidden " + hidden);
        return generated.set("form", form).set("data", data);
    }

    private String negateSometimes(String test) {
        return random.nextInt(4) == 0 ? "not(" + test + ")" : "(" + test + ")";
    }

    private String pick(List<String> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    private static boolean hides(ObjectNode one) {
        FormSchema form = FormSchema.read("sample.form", one.path("form").toString());
        return TestForms.complete(form, one.path("data").toString()).ok();
    }

    private static JsonNode askFormJs(List<ObjectNode> cases) throws IOException, InterruptedException {
        Path script = Path.of("src/test/resources/form-js/hidden-fields.cjs").toAbsolutePath();
        Process node = new ProcessBuilder("node", script.toString())
                .directory(Path.of("src/main/frontend").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream input = node.getOutputStream()) {
            input.write(JSON.writeValueAsBytes(cases));
        }
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        assertThat(node.waitFor()).isZero();
        return JSON.readTree(output);
    }
}
