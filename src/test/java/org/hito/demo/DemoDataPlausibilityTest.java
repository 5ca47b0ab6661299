package org.hito.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import org.hito.journey.ApiClient;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the demo data look realistic: most initiatives are on track, results are recent, and numbers differ
 * between initiatives.
 */
@DemoTest
class DemoDataPlausibilityTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityCalendar calendar;

    @Test
    void mostInitiativesAreOnTrack() {
        List<JsonNode> portfolio = items("director", "/api/portfolio");

        assertThat(portfolio)
                .as(
                        "%s",
                        portfolio.stream()
                                .map(it -> it.path("health").findValuesAsString("text"))
                                .toList())
                .extracting(it -> it.at("/health/overall").asString())
                .filteredOn("ON_TRACK"::equals)
                .hasSize(4);
    }

    @Test
    void aDossierSaysThatAllAdvisorySeatsAreEmpty() {
        String id = jdbc.sql("SELECT id FROM initiative WHERE name = 'Construcción'")
                .query(String.class)
                .single();

        assertThat(new ApiClient(port, as)
                        .get("auditor", "/api/initiatives/" + id + "/dossier?phase=STRUCTURING&round=1")
                        .must(200)
                        .body()
                        .toString())
                .contains("0 de 9 asesores nombrados");
    }

    @Test
    void aProjectOnHoldIsARiskAndAHoldExplainsTheMovedMilestones() {
        JsonNode health =
                items("director", "/api/portfolio?q=tecnologias").get(0).path("health");

        assertThat(health.findValuesAsString("text")).anyMatch(it -> it.contains("congelados"));
        assertThat(health.path("overall").asString()).isEqualTo("AT_RISK");
        assertThat(health.path("rescheduled").findValuesAsString("grounds"))
                .containsOnly("La iniciativa estuvo en pausa.");
    }

    @Test
    void theOperatingInitiativeHasOneLateActionAndOneLatePledge() {
        JsonNode health = items("director", "/api/portfolio?q=energia").get(0).path("health");

        assertThat(health.path("overall").asString()).isEqualTo("AT_RISK");
        assertThat(health.findValuesAsString("text"))
                .satisfiesExactly(
                        action -> assertThat(action).contains("Crear la red de montadores certificados"),
                        pledge -> assertThat(pledge).contains("Banco Aburrá"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"director", "professional"})
    void threeItemsAreOverdueByLessThanAWeek(String person) {
        assertThat(items(person, "/api/inbox?limit=200"))
                .filteredOn(it -> it.path("overdue").asBoolean())
                .hasSize(3)
                .allSatisfy(it -> assertThat(LocalDate.parse(it.path("due").asString()))
                        .isAfter(calendar.today().minusWeeks(1)));
    }

    @Test
    void everyProjectHasItsOwnCost() {
        assertThat(items("auditor", "/api/projects"))
                .hasSizeGreaterThanOrEqualTo(12)
                .extracting(it -> it.at("/budget/total").asLong())
                .doesNotHaveDuplicates();
    }

    @Test
    void threeInitiativesHaveFinishedAProjectWithinItsBudget() {
        assertThat(items("auditor", "/api/projects?status=CLOSED"))
                .hasSize(3)
                .allSatisfy(it -> assertThat(it.at("/budget/spent").asDouble()
                                / it.at("/budget/total").asDouble())
                        .isBetween(0.9, 1.0))
                .extracting(it -> it.path("initiative"))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "formulate-hypothesis, hypothesis",
        "assess-environment, firmCount",
        "assess-environment, jobCount",
        "assess-environment, yearlySales",
        "secure-resources, yearlyBudget",
        "report-results, lessons"
    })
    void answersDifferBetweenInitiatives(String form, String field) {
        List<String> answers = jdbc.sql("SELECT data::jsonb ->> ? FROM inbox_entry WHERE form LIKE ?")
                .params(field, form + "%")
                .query(String.class)
                .list();

        assertThat(answers).hasSizeGreaterThanOrEqualTo(3).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deals", "service-deliveries"})
    void firmsOfThreeInitiativesHaveBenefitedInTheLastMonth(String table) {
        LocalDate monthAgo = calendar.today().minusMonths(1);

        assertThat(items("auditor", "/api/tables/" + table + ".json").stream()
                        .filter(it ->
                                LocalDate.parse(it.required("date").asString()).isAfter(monthAgo))
                        .map(it -> it.required("initiative"))
                        .distinct())
                .hasSizeGreaterThanOrEqualTo(3);
    }

    private List<JsonNode> items(String person, String path) {
        return new ApiClient(port, as)
                .get(person, path)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }
}
