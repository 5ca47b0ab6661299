package org.hito.firms.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.Forgeries;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests firm networks: founding, joining and leaving, joint activities, and changing the rules in a meeting. */
@HitoTest
@ExtendWith(SendsTwice.class)
class FirmNetworksTest {

    @Autowired
    RecordCheck records;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void membersJoinAndLeaveAndOnlyAMeetingChangesTheRules() {
        Stage stage = fixture.registered();
        String all = "/api/initiatives/" + stage.initiative() + "/networks";
        send(409, stage, get("/api/forms/found-network?initiative=" + stage.initiative()), null);
        String one = firm(stage);
        String two = firm(stage);
        String three = firm(stage);

        assertThat(send(422, stage, post(all), founded(UUID.randomUUID().toString())))
                .contains("\"field\":\"firms\"");
        String made = send(201, stage, post(all), founded(one));
        assertThat(JsonPath.<String>read(made, "$.standing")).isEqualTo("FORMING");
        String path = "/api/networks/" + JsonPath.read(made, "$.id");
        send(404, fixture.registered(), get(path), null);
        send(404, fixture.registered(), post(path + "/join"), member(three, "2026-02-01"));
        Answer.of(mvc, 200, get(path).with(as.person(fixture.adviser(stage))));

        assertThat(send(422, stage, post(path + "/join"), member(three, "2025-12-31")))
                .contains("\"field\":\"day\"");
        String page = path.substring("/api".length());
        send(200, stage, post(path + "/join"), member(two, "2026-01-10"));
        assertThat(read(stage, page)).contains(page + "/join");
        send(200, stage, post(path + "/join"), member(three, "2026-02-01"));
        assertThat(read(stage, page)).contains("vincúlela primero").doesNotContain(page + "/join");
        assertThat(send(409, stage, post(path + "/join"), member(three, "2026-02-01")))
                .as("who takes part in the initiative is in it already")
                .contains("vincúlela primero");
        send(
                200,
                stage,
                post(path + "/events"),
                happened(
                        "MEETING",
                        "2026-03-01",
                        "\"rulesChanged\":true,\"rules\":\"Decide la mitad más una\"",
                        one,
                        two));
        assertThat(send(
                        422,
                        stage,
                        post(path + "/events"),
                        happened("MEETING", "2026-02-01", "\"rulesChanged\":true,\"rules\":\"Decide una\"", one)))
                .contains("\"field\":\"day\"");
        assertThat(send(
                        422,
                        stage,
                        post(path + "/events"),
                        happened("PURCHASE", "2026-04-01", "\"rulesChanged\":true,\"rules\":\"Decide una\"", one)))
                .contains("\"code\":\"hidden\"");
        send(200, stage, post(path + "/events"), happened("PURCHASE", "2026-04-01", "\"amount\":84000000", one, three));
        assertThat(send(422, stage, post(path + "/leave"), member(three, "2026-01-15")))
                .contains("\"field\":\"day\"");
        assertThat(send(422, stage, post(path + "/leave"), member(two, "2026-02-28")))
                .contains("estuvo en la reunión del 1 mar 2026");
        assertThat(send(422, stage, post(path + "/leave"), member(three, "2026-03-31")))
                .as("it took part later")
                .contains("1 abr 2026", "Lo acordado");
        String leave = send(200, stage, get("/api/forms/leave-network?about=" + path.split("/")[3]), null);
        assertThat(JsonPath.<Map<String, Object>>read(leave, "$.data")).containsOnlyKeys("day");
        send(200, stage, post(path + "/leave"), member(three, "2026-05-01"));
        assertThat(send(422, stage, post(path + "/join"), member(three, "2026-04-30")))
                .contains("\"field\":\"day\"");
        assertThat(send(422, stage, post(path + "/events"), happened("FAIR", "2026-05-02", "\"amount\":1", one, three)))
                .contains("\"field\":\"firms\"");
        String left = send(200, stage, post(path + "/leave"), member(two, "2026-05-02"));

        assertThat(JsonPath.<List<String>>read(left, "$.rules[*].words"))
                .containsExactly("Decide la mitad más una", "Un voto cada una");
        assertThat(JsonPath.<List<String>>read(left, "$.events[*].kind")).containsExactly("PURCHASE", "MEETING");
        assertThat(JsonPath.<List<String>>read(left, "$.events[0].firms[*].id")).containsExactlyInAnyOrder(one, three);
        assertThat(JsonPath.<List<String>>read(left, "$.members[?(@.until == null)].firm.id"))
                .containsExactly(one);
        assertThat(JsonPath.<String>read(left, "$.standing")).isEqualTo("ENDED");
        assertThat(JsonPath.<List<String>>read(send(200, stage, get(all), null), "$.items[*].name"))
                .containsExactly("Red de compras");
        assertThat(read(stage, "/actors/" + three)).contains("Red de compras");
        assertThat(read(stage, "/networks/" + JsonPath.read(made, "$.id")))
                .contains("84.000.000 COP", "Decide la mitad más una", "Un voto cada una");
    }

    private String read(Stage stage, String page) {
        return Answer.of(mvc, 200, get(page).cookie(as.cookie(stage.director())));
    }

    @Test
    void tamperingWithANetworkIsDetected() {
        Stage stage = fixture.registered();
        String one = firm(stage);
        String two = firm(stage);
        String made = send(201, stage, post("/api/initiatives/" + stage.initiative() + "/networks"), founded(one));
        String path = "/api/networks/" + JsonPath.read(made, "$.id");
        send(200, stage, post(path + "/join"), member(two, "2026-01-10"));
        String rules = "\"rulesChanged\":true,\"rules\":\"Decide la mayoría\"";
        send(200, stage, post(path + "/events"), happened("MEETING", "2026-03-01", rules, one, two));
        send(200, stage, post(path + "/events"), happened("PURCHASE", "2026-04-01", "\"amount\":8400000", one, two));
        send(200, stage, post(path + "/leave"), member(two, "2026-05-01"));

        List<String> missed = transaction.execute(status -> Forgeries.missed(records, jdbc, "network", """
                        UPDATE business_network SET name = 'Otra'
                        UPDATE business_network SET purpose = 'Otro'
                        UPDATE business_network SET founded_on = founded_on - 1
                        UPDATE business_network_member SET until = NULL
                        UPDATE business_network_member SET since = since - 1
                        DELETE FROM business_network_member WHERE until IS NULL
                        UPDATE business_network_rules SET words = 'Decide una' WHERE version = 1
                        UPDATE business_network_rules SET version = 9 WHERE version = 1
                        UPDATE business_network_event SET amount = amount * 10
                        UPDATE business_network_event SET day = day + 1
                        UPDATE business_network_event SET evidence = '{other}'
                        DELETE FROM business_network_presence
                        """));
        assertThat(missed).isEmpty();

        String merge = "{\"other\":\"%s\",\"take\":[],\"grounds\":\"Son la misma.\"}".formatted(two);
        send(200, stage, post("/api/actors/" + one + "/merge"), merge);
        assertThat(records.differences(it -> it.name().equals("network")))
                .as("after a merge")
                .isEmpty();
    }

    private String firm(Stage stage) {
        String name = "Telares " + UUID.randomUUID();
        transaction.executeWithoutResult(
                status -> register.register(stage.initiative(), List.of(KnownFirm.named(name))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private static String founded(String... firms) {
        return """
               {"data":{"name":"Red de compras","purpose":"Comprar hilo entre todas","foundedOn":"2026-01-10",
               "firms":["%s"],"rules":"Un voto cada una"}}
               """.formatted(String.join("\",\"", firms));
    }

    private static String member(String firm, String day) {
        return "{\"data\":{\"firm\":\"%s\",\"day\":\"%s\"}}".formatted(firm, day);
    }

    private static String happened(String kind, String day, String more, String... firms) {
        return """
               {"data":{"kind":"%s","day":"%s","firms":["%s"],"words":"Lo acordado",%s}}
               """.formatted(kind, day, String.join("\",\"", firms), more);
    }

    private String send(int status, Stage stage, MockHttpServletRequestBuilder request, String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
