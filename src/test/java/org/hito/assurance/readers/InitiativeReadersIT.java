package org.hito.assurance.readers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.ValidatesResponses;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.json.JsonMapper;

/** Compares the list of readers with what each person of the demonstration can open. */
@DemoTest
@ValidatesResponses
@AtDepth(Depth.CI)
class InitiativeReadersIT {
    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void listsExactlyThoseWhoCanOpenAnInitiativeOrOneOfItsGroups() throws Exception {
        List<String> initiatives = jdbc.queryForList("SELECT id::text FROM initiative", String.class);
        assertThat(initiatives).isNotEmpty();
        for (String id : initiatives) {
            List<String> admitted = new ArrayList<>(List.of("admin"));
            for (String user : jdbc.queryForList(
                    "SELECT username FROM person WHERE enabled AND NOT service AND username <> 'admin'",
                    String.class)) {
                if (opens(user, id) || opens(user, id + "/groups")) {
                    admitted.add(user);
                }
            }
            String readers = Answer.of(
                    mvc, 200, get("/api/initiatives/" + id + "/readers").with(as.person("auditor")));

            assertThat(JsonMapper.shared().readTree(readers).findValuesAsString("person"))
                    .containsExactlyInAnyOrderElementsOf(admitted);
        }
    }

    @Test
    void onlyAuditorsReadTheList() {
        String id = jdbc.queryForObject("SELECT id::text FROM initiative WHERE name LIKE 'Energía%'", String.class);

        assertThat(Answer.of(
                        mvc,
                        200,
                        get("/audit/readers?initiative=" + id)
                                .with(as.visitor("auditor"))
                                .locale(Locale.ENGLISH)))
                .contains("Team: Director", "Role: Auditor", ": Chair", ": Substitute", "Working group: ")
                .doesNotContain("??");
        Answer.of(mvc, 403, get("/api/initiatives/" + id + "/readers").with(as.person("director")));
        Answer.of(mvc, 403, get("/audit/readers").with(as.visitor("admin")));
        Answer.of(mvc, 403, get("/audit/readers?export=xlsx").with(as.visitor("director")));
    }

    private boolean opens(String user, String path) throws Exception {
        return mvc.perform(get("/api/initiatives/" + path).with(as.person(user)))
                        .andReturn()
                        .getResponse()
                        .getStatus()
                == 200;
    }
}
