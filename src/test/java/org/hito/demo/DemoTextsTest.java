package org.hito.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

class DemoTextsTest {

    private final DemoTexts texts = new DemoTexts(JsonMapper.shared());

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-20", "2027-01-01", "2027-01-26", "2027-01-27", "2027-03-01", "2027-12-31"})
    void twoYearsAreClosedOnWhateverDayTheDemonstrationBegins(LocalDate today) {
        DemoStory.InitiativeStory oldest = texts.story(today).initiatives().get(0);

        assertThat(oldest.until(today))
                .filteredOn(step -> step.data() != null && step.data().containsKey("evaluate-year"))
                .hasSize(2);
    }

    @Test
    void exactlyOneActionIsOverdueOnEveryDayOfALeapYearAndTheJanuaryAfter() {
        LocalDate.of(2028, 1, 1)
                .datesUntil(LocalDate.of(2029, 2, 1))
                .forEach(today -> assertThat(overdueEnds(today)).as("%s", today).containsExactly(today.minusDays(3)));
    }

    private List<LocalDate> overdueEnds(LocalDate today) {
        List<DemoStory.Step> steps = texts.story(today).initiatives().get(0).until(today);
        JsonNode plan = lastActions(steps, "plan-year");
        JsonNode report = lastActions(steps, "report-quarter");
        return IntStream.range(0, plan.size())
                .filter(row -> report.path(row).path("progress").asInt(0) < 100)
                .mapToObj(row -> LocalDate.parse(plan.get(row).path("end").asString()))
                .filter(today::isAfter)
                .toList();
    }

    private static JsonNode lastActions(List<DemoStory.Step> steps, String form) {
        return steps.stream()
                .filter(step -> form.equals(step.until()))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .data()
                .get(form)
                .path("actions");
    }

    @Test
    void aStepOverridesSingleAnswersOfItsInitiative() {
        DemoStory.InitiativeStory oldest =
                texts.story(LocalDate.of(2030, 5, 1)).initiatives().get(0);

        List<JsonNode> versions = oldest.steps().stream()
                .<JsonNode>map(step -> oldest.answersIn(step).get("characterise-cluster"))
                .distinct()
                .toList();

        assertThat(versions).extracting(it -> it.path("dataYear").asInt(0)).containsExactly(0, 2018);
        assertThat(versions.get(1).get("economicReading"))
                .isNotNull()
                .isEqualTo(versions.get(0).get("economicReading"));
    }

    @Test
    void onlyAPlaceholderOnItsOwnBecomesANumber() {
        JsonNode answers = JsonMapper.shared().valueToTree(List.of("{{jobs}}", "{{year-1}}", "En {{year+10}}", "3511"));

        assertThat(texts.resolvePlaceholders(answers, Map.of("jobs", "11800"), LocalDate.of(2030, 5, 1)))
                .hasToString("[11800,2029,\"En 2040\",\"3511\"]");
    }

    @Test
    void aNameThatEndsInAFullStopEndsTheSentence() {
        JsonNode told = texts.resolvePlaceholders(
                StringNode.valueOf("Venderle a {{anchor}}. O a {{anchor}}, después."),
                Map.of("anchor", "Generadora S.A."),
                LocalDate.EPOCH);

        assertThat(told.asString()).isEqualTo("Venderle a Generadora S.A. O a Generadora S.A., después.");
    }
}
