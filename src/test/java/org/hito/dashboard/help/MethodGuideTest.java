package org.hito.dashboard.help;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.hito.initiative.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the method's guide with the models. */
class MethodGuideTest {

    /** The tasks around a submission, which the guide's overview explains for all phases. */
    private static final Pattern SUBMISSION_TASK =
            Pattern.compile("UserTask_(AnswerRemarks|ReworkStep|JustifyGaps|SubmitMilestone)");

    @ParameterizedTest
    @EnumSource
    void theTopicOfAPhaseHasTheStepsOfItsModel(Phase phase) throws IOException {
        String topic = phase.name().toLowerCase(Locale.ROOT);
        String process = "phase-" + topic;
        Properties labels = texts("models_en");
        List<UserTask> tasks = Bpmn.readModelFromFile(
                        Path.of("bpmn/creation", process + ".bpmn").toFile())
                .getModelElementsByType(UserTask.class)
                .stream()
                .filter(it -> !SUBMISSION_TASK.matcher(it.getId()).matches())
                .toList();

        assertThat(Guide.METHOD.topics()).contains(topic);
        assertThat(stepNames(topic))
                .isNotEmpty()
                .isEqualTo(tasks.stream().map(UserTask::getName).toList());
        assertThat(stepNames(topic + "_en"))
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
        List<String> points = found("(?m)^- (.+)", "structuring_en");

        assertThat(points).hasSameSizeAs(met);
        assertThat(numbers(points.get(0))).isNotEmpty().isEqualTo(numbers(commitment));
    }

    private static List<String> stepNames(String file) {
        return found("(?m)^\\d+\\. \\*(.+?)\\*:", file);
    }

    private static List<String> found(String regex, String file) {
        return Pattern.compile(regex)
                .matcher(HelpTopics.markdown(Guide.METHOD, file))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    private static List<String> numbers(String text) {
        return Pattern.compile("\\d+")
                .matcher(text)
                .results()
                .map(it -> it.group())
                .toList();
    }

    private static Properties texts(String name) throws IOException {
        Properties texts = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of("src/main/resources/i18n", name + ".properties"))) {
            texts.load(reader);
        }
        return texts;
    }
}
