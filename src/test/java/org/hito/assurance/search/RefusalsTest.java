package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Tests the list of rejected requests: it includes failed sign-ins, but not an auditor's mistyped URL. */
@HitoTest
class RefusalsTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    TestPeople people;

    @Autowired
    MockMvc mvc;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    As as;

    @Test
    void failedSignInIsListedAsAnAccessDenial() {
        people.withPassword("unlucky", "una clave muy larga", Role.DIRECTOR);
        Answer.of(
                mvc,
                401,
                post("/sign-in").with(csrf()).param("username", "unlucky").param("password", "otra cosa larga"));

        assertThat(refused("unlucky")).containsExactly("identity.sign-in-failed");
    }

    @Test
    void missingResourceIsLoggedAsAnAccessDenialExceptForAuditors() {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        UUID stranger = fixture.person("stranger", "DIRECTOR");
        String nothing = "/api/initiatives/" + UUID.randomUUID();
        for (UUID person : List.of(auditor, stranger)) {
            Answer.of(mvc, 404, get(nothing).with(as.person(person)));
        }

        assertThat(refused("auditor-" + auditor)).isEmpty();
        assertThat(refused("stranger-" + stranger))
                .as("it may be there, hidden from others")
                .containsExactly("access.refused");
    }

    @Test
    void accessDenialShowsOneReasonAndTheIpAddress() {
        UUID stranger = fixture.person("curious", "DIRECTOR");
        Answer.of(mvc, 403, get("/audit").with(as.visitor(stranger)));
        UUID reader = fixture.person("reader", "AUDITOR");
        String found = Answer.of(
                mvc,
                200,
                get("/api/audit/search?kind=access&words=auditoría&person=curious-" + stranger)
                        .with(as.person(reader)));
        List<Integer> entry = JsonPath.read(found, "$.items[*].seq");
        assertThat(entry).as("found by the words of its reason").hasSize(1);

        String page =
                Answer.of(mvc, 200, get("/audit/streams/system/" + entry.get(0)).with(as.visitor(reader)));
        assertThat(page.substring(0, page.indexOf("Datos técnicos")))
                .contains("Dirección IP", "127.0.0.1", "Esta acción corresponde a la auditoría");
        assertThat(page).doesNotContain("Su rol no permite esta acción");
    }

    @Test
    void deniedTaskIsDescribedWithTheNameOfItsInitiative() {
        CreationFixture.Stage stage = fixture.registered();
        Map<String, Object> task =
                jdbc.sql("""
                        SELECT t.id, n.name FROM inbox_task t JOIN initiative n ON n.id = t.initiative
                        WHERE t.initiative = ? ORDER BY t.created, t.id LIMIT 1
                        """).param(stage.initiative()).query().singleRow();
        UUID stranger = fixture.person("hasty", "DIRECTOR");
        Answer.of(mvc, 404, get("/api/tasks/" + task.get("id")).with(as.person(stranger)));

        String found = Answer.of(
                mvc,
                200,
                get("/api/audit/search?kind=access&person=hasty-" + stranger)
                        .with(as.person(fixture.person("reader", "AUDITOR"))));
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].summary"))
                .singleElement()
                .asString()
                .contains(" · " + task.get("name") + "»")
                .doesNotContain("…");
    }

    private List<String> refused(String username) {
        return JsonPath.read(
                Answer.of(
                        mvc,
                        200,
                        get("/api/audit/search?kind=access&person=" + username)
                                .with(as.person(fixture.person("reader", "AUDITOR")))),
                "$.items[*].event");
    }
}
