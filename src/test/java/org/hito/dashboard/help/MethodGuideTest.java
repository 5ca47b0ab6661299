package org.hito.dashboard.help;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.dmn.Dmn;
import org.camunda.bpm.model.dmn.instance.InputEntry;
import org.camunda.bpm.model.dmn.instance.OutputEntry;
import org.camunda.bpm.model.dmn.instance.Rule;
import org.hito.GeneratedDocs;
import org.hito.initiative.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates {@code src/docs/using/method.md} from the help's English texts, and compares the help with the models. */
class MethodGuideTest {

    private static final String PREFIX = "help.method.";

    /** The tasks around a submission, which the guide's overview explains for all phases. */
    private static final Pattern SUBMISSION_TASK =
            Pattern.compile("UserTask_(AnswerRemarks|ReworkStep|JustifyGaps|SubmitMilestone)");

    private final Properties spanish = texts("dashboard");
    private final Properties english = texts("dashboard_en");

    MethodGuideTest() throws IOException {}

    @Test
    void theManualHasTheTextOfTheHelp() throws IOException {
        List<String> blocks = new ArrayList<>();
        for (String topic : Guide.METHOD.topics()) {
            blocks.add("## " + english.getProperty(PREFIX + topic + ".title"));
            blocks.addAll(lines(english, topic + ".text"));
            List<String> steps = new ArrayList<>();
            for (String step : lines(english, topic + ".steps")) {
                steps.add((steps.size() + 1) + ". *" + step.replaceFirst(":", "*:"));
            }
            blocks.add(String.join("\n", steps));
            blocks.add(section(topic, "council", "- "));
            blocks.add(section(topic, "example", ""));
        }
        blocks.removeIf(String::isEmpty);

        GeneratedDocs.assertUpToDate("using/method.md", String.join("\n\n", blocks) + "\n");
    }

    @Test
    void bothLanguagesHaveTheSameParagraphsAndNumbers() {
        assertThat(english.stringPropertyNames())
                .filteredOn(key -> key.startsWith(PREFIX))
                .isNotEmpty()
                .allSatisfy(key -> assertThat(numbersByLine(spanish.getProperty(key)))
                        .as(key)
                        .isEqualTo(numbersByLine(english.getProperty(key))));
    }

    @ParameterizedTest
    @EnumSource
    void aPhaseIsTheTopicOfItsNumberAndHasTheStepsOfItsModel(Phase phase) throws IOException {
        String topic = phase.name().toLowerCase(Locale.ROOT);
        String process = "phase-" + topic;
        Properties labels = texts("models_en");
        List<UserTask> tasks = Bpmn.readModelFromFile(
                        Path.of("bpmn/creation", process + ".bpmn").toFile())
                .getModelElementsByType(UserTask.class)
                .stream()
                .filter(it -> !SUBMISSION_TASK.matcher(it.getId()).matches())
                .toList();

        assertThat(Guide.METHOD.topics().indexOf(topic)).isEqualTo(phase.number());
        assertThat(stepNames(spanish, topic))
                .isNotEmpty()
                .isEqualTo(tasks.stream().map(UserTask::getName).toList());
        assertThat(stepNames(english, topic))
                .isEqualTo(tasks.stream()
                        .map(it -> labels.getProperty(process + "." + it.getId()))
                        .toList());
    }

    @Test
    void phaseThreeHasThePointsAndTheCommitmentThresholdsOfItsDecisionTable() {
        List<Rule> met = Dmn.readModelFromFile(
                        Path.of("bpmn/creation/phase-readiness.dmn").toFile())
                .getModelElementsByType(Rule.class)
                .stream()
                .filter(rule -> rule.getOutputEntries().stream()
                        .map(OutputEntry::getTextContent)
                        .anyMatch(it -> it.strip().equals("true")))
                .toList();
        String commitment = met.get(0).getInputEntries().stream()
                .map(InputEntry::getTextContent)
                .collect(joining(" "));
        List<String> points = lines(english, "structuring.council");

        assertThat(points).hasSameSizeAs(met);
        assertThat(numbers(points.get(0))).isNotEmpty().isEqualTo(numbers(commitment));
    }

    private String section(String topic, String part, String bullet) {
        List<String> lines = lines(english, topic + "." + part);
        String heading = "### " + english.getProperty(PREFIX + part) + "\n\n";
        return lines.isEmpty() ? "" : lines.stream().map(it -> bullet + it).collect(joining("\n", heading, ""));
    }

    private static List<String> stepNames(Properties texts, String topic) {
        return lines(texts, topic + ".steps").stream()
                .map(it -> it.substring(0, it.indexOf(':')))
                .toList();
    }

    private static List<List<String>> numbersByLine(String text) {
        return text.lines().map(MethodGuideTest::numbers).toList();
    }

    private static List<String> numbers(String text) {
        return Pattern.compile("\\d+")
                .matcher(text)
                .results()
                .map(it -> it.group())
                .toList();
    }

    private static List<String> lines(Properties texts, String key) {
        return texts.getProperty(PREFIX + key, "").lines().toList();
    }

    private static Properties texts(String name) throws IOException {
        Properties texts = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of("src/main/resources/i18n", name + ".properties"))) {
            texts.load(reader);
        }
        return texts;
    }
}
