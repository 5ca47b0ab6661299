package org.hito.firms.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.flash;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.KnownFirm;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Tests the service pages without JavaScript: registering, delivering, being rejected the second time, and asking the
 * council.
 */
@HitoTest
class ServicePagesTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Bodies bodies;

    @Test
    void aServiceIsRegisteredDeliveredRefusedAndAskedOfTheCouncil() throws Exception {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String path = "/initiatives/" + stage.initiative() + "/services";
        String firm = JsonPath.read(
                Answer.of(
                        mvc,
                        201,
                        post("/api/actors")
                                .with(as.person(director))
                                .contentType("application/json")
                                .content("{\"data\":{\"name\":\"Firma %s\",%s}}"
                                        .formatted(UUID.randomUUID(), KnownFirm.JSON))),
                "$.id");
        assertThat(page(200, get(path), director)).contains("Todavía no hay servicios", "Registrar un servicio");
        page(
                302,
                post(path + "/new")
                        .param("initiative", stage.initiative().toString())
                        .param("name", "Curso de costos")
                        .param("line", "TRAINING")
                        .param("charging", "FREE")
                        .param("description", "Veinte horas")
                        .param("_action", "complete"),
                director);
        String api = Answer.of(
                mvc, 200, get("/api/services?initiative=" + stage.initiative()).with(as.person(director)));
        String id = JsonPath.<List<String>>read(api, "$.items[*].id").get(0);
        String name =
                JsonPath.read(Answer.of(mvc, 200, get("/api/actors/" + firm).with(as.person(director))), "$.name");
        String choose = page(200, get("/services/" + id + "/deliver?q=" + name.substring(6)), director);
        assertThat(choose).contains("¿A qué empresa se prestó?", name, "/services/" + id + "/deliver?firm=" + firm);
        assertThat(page(200, get("/services/" + id + "/deliver?q=nadaparecido"), director))
                .contains("Ninguna empresa coincide");
        String form = page(200, get("/services/" + id + "/deliver?firm=" + firm), director);
        assertThat(firms(form)).contains(name).containsOnlyOnce("value=\"" + firm);
        assertThat(firms(form).split("<option"))
                .as("nothing, and the firm that was chosen")
                .hasSize(3);
        assertThat(page(200, get("/services/" + id + "/deliver?firm=" + UUID.randomUUID()), director))
                .contains("¿A qué empresa se prestó?");
        page(302, delivery(id, firm), director);
        assertThat(page(200, get("/services/" + id + "/deliver?q=" + name.substring(6)), director))
                .contains("Ya recibió sin costo un servicio de esta línea");

        String refused = page(409, delivery(id, firm), director);

        assertThat(refused).contains("ya recibió sin costo", "Curso de costos", "Pedir una excepción al consejo", firm);
        mvc.perform(post("/services/" + id + "/overrides").param("firm", firm).with(as.visitor(director)))
                .andExpect(flash().attribute("noticeTone", "bad"));
        page(
                302,
                post("/services/" + id + "/overrides").param("firm", firm).param("grounds", "Cambió de dueño"),
                director);
        assertThat(page(200, get("/services/" + id), director))
                .contains("Firma", "En revisión del consejo", "Cambió de dueño", "Dejar de ofrecerlo");
        approveOpenVote(stage);
        assertThat(page(200, get("/services/" + id), director)).contains("Concedida");
        assertThat(page(200, get("/services?line=TRAINING&charging=FREE"), director))
                .contains("Curso de costos");
        assertThat(page(200, get("/services/" + id), fixture.chair(stage)))
                .contains("Curso de costos")
                .doesNotContain("Registrar una entrega", "Dejar de ofrecerlo");
        page(302, post("/services/" + id + "/retire").param("grounds", "Nadie lo presta"), director);
        assertThat(page(200, get(path), director)).contains("Ya no se ofrece");
        page(409, post("/services/" + id + "/retire").param("grounds", "Otra vez"), director);
    }

    /** Through requests, because only those are checked for the initiative's lock. */
    private void approveOpenVote(Stage stage) {
        Api api = new Api(mvc, as);
        String round = "/api/rounds/"
                + api.get(fixture.chair(stage), "/api/rounds").at("/items/0/id").asString();
        for (Seat seat : bodies.seats(fixture.initiative(stage).body())) {
            if (api.get(fixture.chair(stage), round).path("status").asString().equals("OPEN")) {
                api.call(200, seat.holder(), "PUT " + round + "/ballot", Map.of("data", Map.of("vote", "APPROVE")));
            }
        }
    }

    /** Returns the HTML of the firm field. */
    private static String firms(String page) {
        String field = page.substring(page.indexOf("name=\"firm\""));
        return field.substring(0, field.indexOf("</select>"));
    }

    private static MockHttpServletRequestBuilder delivery(String service, String firm) {
        return post("/services/" + service + "/deliver")
                .param("service", service)
                .param("firm", firm)
                .param("day", "2026-03-01")
                .param("notes", "Todo el curso")
                .param("_action", "complete");
    }

    private String page(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.visitor(person)).accept("text/html"));
    }
}
