package org.hito.operation.outreach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Checks that an initiative's communication plan determines when the next message to each audience is due, and that
 * recording a message moves that date on.
 */
@HitoTest
class CommunicationWebTest {

    private static final LocalDate TODAY = TestClock.today().minusDays(1);

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Test
    void nextCommunicationIsDueOneIntervalAfterTheLast() {
        Stage stage = fixture.registered();
        UUID director = stage.director();
        String path = "/initiatives/" + stage.initiative() + "/communications";
        assertThat(page(get(path), director)).contains("No hay nada planeado ni registrado");
        planned(stage);
        assertThat(due(path, director))
                .containsExactly(
                        TODAY.minusDays(40).toString(), TODAY.plusDays(3).toString());
        assertThat(page(get(path + "/new?audience=FIRMS"), director)).contains("Qué programas hay");

        api(422, told(path, TODAY.plusDays(9)), director);
        api(201, told(path, TODAY), director);
        api(403, told(path, TODAY), fixture.chair(stage));

        assertThat(due(path, director))
                .containsExactly(
                        TODAY.plusDays(3).toString(), TODAY.plusMonths(1).toString());
        assertThat(page(get(path), fixture.chair(stage))).contains("120 personas", "Un desayuno con talleres");
        assertThat(fixture.auditEvents(stage)).contains("operation.communicated");
        api(404, get("/api" + path), fixture.registered().director());
    }

    private List<String> due(String path, UUID person) {
        return JsonPath.read(api(200, get("/api" + path + "/planned"), person), "$[*].due");
    }

    /** Stores the communication plan that phase IV would have saved. */
    private void planned(Stage stage) {
        String row =
                "{\"audience\":\"%s\",\"means\":[\"NEWSLETTER\"],\"message\":\"Qué programas hay\",\"frequency\":\"%s\",\"owner\":\"Ana\",\"firstOn\":\"%s\"}";
        String data = "{\"audiences\":[%s,%s]}"
                .formatted(
                        row.formatted("FIRMS", "MONTHLY", TODAY.minusDays(40)),
                        row.formatted("ACADEMIA", "AS_NEEDED", TODAY.plusDays(3)));
        jdbc.sql("""
                        INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at)
                        VALUES (gen_random_uuid(), :key, 'phase-implementation', 'UserTask_PlanCommunication', 'plan-communication', '-', 1,
                          :key, :initiative, :data, :author, past_change())
                        """)
                .param("key", UUID.randomUUID().toString())
                .param("initiative", stage.initiative())
                .param("data", data)
                .param("author", stage.director())
                .update();
    }

    private static MockHttpServletRequestBuilder told(String path, LocalDate day) {
        return post("/api" + path).contentType("application/json").content("""
                        {"data":{"audience":"FIRMS","means":["TAILORED_TALKS"],"told":"Un desayuno con talleres","day":"%s","reach":120}}
                        """.formatted(day));
    }

    private String api(int status, MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, status, request.with(as.person(person)));
    }

    private String page(MockHttpServletRequestBuilder request, UUID person) {
        return Answer.of(mvc, 200, request.with(as.visitor(person)).accept("text/html"));
    }
}
