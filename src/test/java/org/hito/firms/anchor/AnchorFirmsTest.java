package org.hito.firms.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests recording, changing and drawing the firms that an anchor firm supports. Only the team and auditors may read them. */
@HitoTest
class AnchorFirmsTest {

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
    void anAnchorFirmIsVersionedAndEndsWhenItsLastLinkedFirmIsRemoved() {
        Stage stage = fixture.registered();
        String all = "/api/initiatives/" + stage.initiative() + "/anchors";
        send(409, stage, get("/api/forms/name-anchor?initiative=" + stage.initiative()), null);
        String anchor = firm(stage, "Generadora");
        String supplier = firm(stage, "Montajes");

        assertThat(send(422, stage, post(all), pulls(anchor))).contains("\"field\":\"pulls\"");
        assertThat(send(422, stage, post(all), pulls(anchor, row(anchor, 1))))
                .contains("\"field\":\"pulls[0].firm\"", "no puede encadenarse consigo misma");
        String made = send(201, stage, post(all), pulls(anchor, row(supplier, 900)));
        String path = "/api/anchors/" + JsonPath.read(made, "$.id");

        String changed = send(200, stage, put(path), pulls(anchor, row(supplier, 900), row(supplier, 300)));
        assertThat(JsonPath.<Integer>read(changed, "$.yearly")).isEqualTo(1200);
        assertThat(page(stage, "/initiatives/" + stage.initiative() + "/anchors"))
                .contains("1.200 COP", "pull-line");
        assertThat(page(stage, "/actors/" + supplier)).contains("Impulsada por Generadora");
        assertThat(page(stage, "/actors/" + anchor)).contains("Impulsa a Montajes", "Empresa tractora");

        send(404, fixture.registered(), get(path), null);
        UUID adviser = fixture.adviser(stage);
        Answer.of(mvc, 403, get(all).with(as.person(adviser)));
        Answer.of(mvc, 404, get(path).with(as.person(adviser)));

        send(200, stage, put(path), pulls(anchor));
        assertThat(JsonPath.<List<Object>>read(send(200, stage, get(all), null), "$.items"))
                .isEmpty();
        assertThat(JsonPath.<List<Integer>>read(send(200, stage, get(path + "/versions"), null), "$[*].yearly"))
                .containsExactly(0, 1200, 900);
        assertThat(fixture.auditEvents(stage))
                .contains("business.anchor-named", "business.anchor-changed", "business.anchor-ended");
    }

    @Test
    void theButtonGivesWayToAHintWhenEveryFirmIsAnAnchor() {
        Stage stage = fixture.registered();
        String list = "/initiatives/" + stage.initiative() + "/anchors";
        String first = firm(stage, "Generadora");
        String second = firm(stage, "Montajes");
        send(201, stage, post("/api" + list), pulls(first, row(second, 900)));
        assertThat(page(stage, list)).contains("/anchors/new").doesNotContain("Vincule primero");

        send(201, stage, post("/api" + list), pulls(second, row(first, 100)));

        assertThat(page(stage, list)).contains("Vincule primero").doesNotContain("/anchors/new");
    }

    private String page(Stage stage, String path) {
        return Answer.of(mvc, 200, get(path).cookie(as.cookie(stage.director())));
    }

    private String firm(Stage stage, String name) {
        String all = name + " " + UUID.randomUUID();
        transaction.executeWithoutResult(
                status -> register.register(stage.initiative(), List.of(KnownFirm.named(all))));
        return register.resolve(stage.initiative(), all).orElseThrow().toString();
    }

    private static String pulls(String anchor, String... rows) {
        return "{\"data\":{\"anchor\":\"%s\",\"pulls\":[%s]}}".formatted(anchor, String.join(",", rows));
    }

    private static String row(String firm, int yearly) {
        return "{\"firm\":\"%s\",\"kind\":\"INPUT\",\"yearly\":%d}".formatted(firm, yearly);
    }

    private String send(int status, Stage stage, MockHttpServletRequestBuilder request, String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
