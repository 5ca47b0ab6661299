package org.hito.firms.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that a firm's status in a foreign market is the last stage that it reached there. */
@HitoTest
class MarketsTest {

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
    void theLatestStepDeterminesAFirmsStageInAMarket() {
        Stage stage = fixture.registered();
        String name = "Café " + UUID.randomUUID();
        transaction.executeWithoutResult(
                status -> register.register(stage.initiative(), List.of(KnownFirm.named(name))));
        String firm = register.resolve(stage.initiative(), name).orElseThrow().toString();
        String all = "/api/initiatives/" + stage.initiative() + "/markets";
        String blank =
                send(200, stage.director(), get("/api/forms/record-market-step?about=" + stage.initiative()), null);
        assertThat(JsonPath.<Map<String, Object>>read(blank, "$.data"))
                .as("a wrong country would pass for an answer")
                .containsOnlyKeys("reachedOn");
        String service = JsonPath.read(
                send(201, stage.director(), post("/api/services"), """
                        {"data":{"initiative":"%s","name":"Curso de exportación","line":"TRAINING","charging":"FREE","description":"Tres días"}}
                        """.formatted(stage.initiative())), "$.id");

        send(201, stage.director(), post(all), step(firm, "EC", "REGULAR", "2026-01-10", "SERVICE:" + service));
        send(201, stage.director(), post(all), step(firm, "EC", "FIRST_SALE", "2025-02-01", "NOTHING"));
        send(201, stage.director(), post(all), step(firm, "PE", "NOT_YET", "2026-01-05", "NOTHING"));

        String steps = send(200, stage.director(), get(all), null);
        assertThat(JsonPath.<List<String>>read(steps, "$.items[*].stage"))
                .containsExactly("REGULAR", "NOT_YET", "FIRST_SALE");
        assertThat(JsonPath.<String>read(steps, "$.items[0].help.name")).isEqualTo("Curso de exportación");
        String page = Answer.of(
                mvc, 200, get("/initiatives/" + stage.initiative() + "/markets").with(as.visitor(stage.director())));
        assertThat(page)
                .contains("Ecuador", "Ventas regulares", "Perú", "/markets/new")
                .doesNotContain("desde el 1 feb 2025");
        assertThat(Answer.of(mvc, 200, get("/actors/" + firm).with(as.visitor(stage.director()))))
                .contains("Ecuador: vende con regularidad");
        assertThat(send(200, stage.director(), get("/api/initiatives/" + stage.initiative() + "/history"), null))
                .contains("en Ecuador");

        assertThat(send(422, stage.director(), post(all), step(firm, "CO", "REGULAR", "2190-01-01", "NOTHING")))
                .contains("\"field\":\"market\"");
        assertThat(send(422, stage.director(), post(all), step(firm, "EC", "REGULAR", "2190-01-01", "NOTHING")))
                .contains("\"field\":\"reachedOn\"");
        send(404, fixture.registered().director(), get(all), null);
        send(403, fixture.adviser(stage), get(all), null);
    }

    @ParameterizedTest
    @CsvSource({
        "/markets, Vincule primero una; los requisitos pendientes",
        "/needs, no tiene empresas todavía. Vincule primero una.",
        "/networks, Vincule primero las que formarán la red.",
        "/anchors, Vincule primero a las demás."
    })
    void withoutFirmsThePageSaysWhatToDoFirst(String list, String advice) {
        Stage stage = fixture.registered();

        String page = Answer.of(
                mvc, 200, get("/initiatives/" + stage.initiative() + list).with(as.visitor(stage.director())));

        assertThat(page).contains(advice).doesNotContain(list + "/new");
    }

    private static String step(String firm, String market, String stage, String day, String helped) {
        return """
               {"data":{"firm":"%s","market":"%s","stage":"%s","reachedOn":"%s","evidence":"Factura de exportación","helped":"%s"}}
               """.formatted(firm, market, stage, day, helped);
    }

    private String send(int status, UUID by, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(by)), body);
    }
}
