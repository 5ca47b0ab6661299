package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Follows the pledges of phase I through the task, the corrections and the rework of phase III, on pages and in the API. */
@HitoTest
class PledgesAcrossPhasesTest {

    private static final String COMMITMENTS = "record-commitments";
    private static final String RESOURCES = "secure-resources";
    private static final String CONFIRMED = "?confirm=SEVERAL_PLEDGES";
    private static final Pattern QUESTION = Pattern.compile("name=\"_warned\" value=\"([^\"]*)\"");

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JsonMapper json;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private MoneyFixture money;
    private Stage stage;
    private String funder;

    @BeforeEach
    void pledge120And30() {
        money = new MoneyFixture(context);
        stage = money.stage;
        funder = "Gobernación " + UUID.randomUUID();
        fixture.workUntil(stage, COMMITMENTS);
        List<Object> repeated = List.of(pledge(120, "Arranque"), pledge(30, "Feria"), pledge(30, "Feria"));
        fixture.workOn(stage, COMMITMENTS, data -> data.set("commitments", json.valueToTree(repeated)));
        correct(200, COMMITMENTS, Map.of("commitments", repeated.subList(0, 2)));
        for (int phase = 1; phase < 3; phase++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workUntil(stage, RESOURCES);
    }

    @AfterEach
    void theRecordsAgreeWithTheAuditLog() {
        assertThat(money.differences()).isEmpty();
    }

    @Test
    void theApiAsksAndEachPledgeCountsOnceThroughCorrectionsAndRework() {
        String paid = funding()
                .valueStream()
                .filter(it -> it.path("amount").asInt() == 120)
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
        money.receive(paid, 40);

        Map<String, Object> answers = Map.of("cash", List.of(cash(150, "Sueldos")), "inKind", List.of(office()));
        assertThat(warnings(complete(409, "", answers))).containsExactly("SEVERAL_PLEDGES");
        assertThat(amounts()).containsExactlyInAnyOrder(120, 30);
        assertThat(warnings(complete(200, CONFIRMED, answers))).containsExactly("SEVERAL_PLEDGES");
        assertThat(amounts()).containsExactlyInAnyOrder(150, 30, 18);

        correct(409, RESOURCES, Map.of("cash", List.of(cash(39, "Sueldos"))));
        assertThat(warnings(correct(200, RESOURCES, Map.of("cash", List.of())))).isEmpty();
        assertThat(amounts()).containsExactlyInAnyOrder(120, 30, 18);

        Map<String, Object> travel = Map.of("cash", List.of(cash(35, "Viajes")));
        assertThat(warnings(correct(409, RESOURCES, travel))).containsExactly("SEVERAL_PLEDGES");
        assertThat(warnings(correct(200, RESOURCES, CONFIRMED, travel))).containsExactly("SEVERAL_PLEDGES");
        assertThat(amounts()).containsExactlyInAnyOrder(120, 35, 18);

        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.RETURN);
        fixture.workOn(stage, "answer-remarks", data -> data.putArray("reopen").add(RESOURCES));
        complete(200, CONFIRMED, Map.of("cash", List.of(cash(125, "Arranque"))));
        assertThat(amounts()).containsExactlyInAnyOrder(125, 30, 18);
        assertThat(money.contribution(paid).path("outstanding").asInt()).isEqualTo(85);
    }

    @Test
    void theTaskAndItsCorrectionAskBeforeTheyChooseAPledge() {
        String task = "/tasks/" + fixture.open(stage).get(0).id();

        String question = question(send(200, task, 100, "_action", "complete"));
        assertThat(question).contains("Arranque", "120 COP");
        assertThat(amounts()).containsExactlyInAnyOrder(120, 30);
        send(302, task, 100, "_action", "anyway", "_warned", question);
        assertThat(amounts()).containsExactlyInAnyOrder(100, 30);

        String correction = "/initiatives/" + stage.initiative() + "/dossier/" + RESOURCES + "/correction";
        question = question(send(200, correction, 35, "correctionGrounds", "Era la feria", "_action", "complete"));
        assertThat(question).contains("Feria", "30 COP");
        assertThat(amounts()).containsExactlyInAnyOrder(100, 30);
        send(302, correction, 35, "correctionGrounds", "Era la feria", "_action", "anyway", "_warned", question);
        assertThat(amounts()).containsExactlyInAnyOrder(120, 35);
    }

    private String send(int status, String page, int amount, Object... more) {
        List<Object> fields = new ArrayList<>(List.of("yearlyBudget", 200, "yearsCovered", 2));
        cash(amount, "Sueldos").forEach((key, value) -> fields.addAll(List.of("cash[0]." + key, value)));
        fields.addAll(List.of(more));
        return money.send(status, page, fields.toArray());
    }

    private static String question(String page) {
        Matcher question = QUESTION.matcher(page);
        assertThat(question.find()).as("the page asks").isTrue();
        return HtmlUtils.htmlUnescape(question.group(1));
    }

    private MockHttpServletResponse complete(int status, String query, Map<String, Object> answers) {
        String task = "/api/tasks/" + fixture.open(stage).get(0).id();
        Map<String, Object> all = new HashMap<>(answers);
        all.putAll(Map.of("yearlyBudget", 200, "yearsCovered", 2));
        return post(status, task + "/complete" + query, Map.of("data", changed(task + "/form", all)));
    }

    private MockHttpServletResponse correct(int status, String form, Map<String, Object> answers) {
        return correct(status, form, "", answers);
    }

    private MockHttpServletResponse correct(int status, String form, String query, Map<String, Object> answers) {
        String path = money.path() + "/dossier/" + form + "/correction";
        return post(status, path + query, Map.of("data", changed(path, answers).put("correctionGrounds", "Un error")));
    }

    private MockHttpServletResponse post(int status, String path, Object body) {
        MvcTestResult result = MockMvcTester.create(mvc)
                .post()
                .uri(path)
                .contentType(MediaType.APPLICATION_JSON)
                .content(json.writeValueAsBytes(body))
                .with(as.person(stage.director()))
                .exchange();
        assertThat(result).hasStatus(status);
        return result.getResponse();
    }

    private List<String> warnings(MockHttpServletResponse response) {
        return json.readTree(response.getContentAsByteArray()).path("warnings").findValuesAsString("code");
    }

    private ObjectNode changed(String form, Map<String, Object> answers) {
        return ((ObjectNode) money.get(form).path("data")).setAll(json.<ObjectNode>valueToTree(answers));
    }

    private JsonNode funding() {
        return money.get(money.path() + "/funding").path("contributions");
    }

    private List<Integer> amounts() {
        return funding().valueStream().map(it -> it.path("amount").asInt()).toList();
    }

    private Map<String, Object> pledge(int amount, String description) {
        return Map.of(
                "actor",
                funder,
                "kindOfCommitment",
                "MONEY",
                "description",
                description,
                "amount",
                amount,
                "currency",
                "COP",
                "signatory",
                "Luz",
                "until",
                nextYear());
    }

    private Map<String, Object> cash(int amount, String purpose) {
        return Map.of(
                "contributor",
                funder,
                "source",
                "REGIONAL",
                "amount",
                amount,
                "currency",
                "COP",
                "status",
                "SIGNED",
                "until",
                nextYear(),
                "purpose",
                purpose);
    }

    private Map<String, Object> office() {
        return Map.of(
                "contributor", funder,
                "source", "REGIONAL",
                "kind", "SPACE",
                "estimatedValue", 18,
                "description", "Oficina",
                "status", "SIGNED",
                "until", nextYear());
    }

    private String nextYear() {
        return money.today.plusYears(1).toString();
    }
}
