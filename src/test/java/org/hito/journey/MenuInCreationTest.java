package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** During creation, the empty pages of the operating years wait behind "More". */
class MenuInCreationTest extends ProjectJourney {

    private static final Pattern MORE = Pattern.compile("(?s)<details>\\s*<summary>Más</summary>.*?</details>");
    private static final List<String> OF_OPERATION =
            List.of("/interactions", "/needs", "/services", "/deals", "/publications", "/continuity");

    @Test
    void aPageOfOperationIsListedOnceItHasARecord() {
        String home = "/initiatives/" + initiative;
        assertThat(OF_OPERATION).hasSize(6).allSatisfy(page -> {
            assertThat(menu(home + "/actors")).contains(home + page);
            assertThat(listed(home + "/actors")).doesNotContain(home + page);
        });
        assertThat(listed(home + "/actors")).as("for workshops").contains(home + "/encounters");
        assertThat(listed(home + "/funding")).doesNotContain("/charges");
        assertThat(listed(home + "/needs")).as("the open page").contains(home + "/needs");

        client.post(
                        "director",
                        "/api" + home + "/continuity",
                        Map.of(
                                "kind",
                                "PLAN",
                                "name",
                                "Plan regional",
                                "ends",
                                TestClock.today().plusYears(3).toString()))
                .must(201);

        assertThat(listed(home + "/results")).contains(home + "/continuity");
    }

    @Test
    void anOperatingInitiativeListsThemAll(@Autowired JdbcClient jdbc) {
        String home = "/initiatives/"
                + jdbc.sql("SELECT id FROM initiative WHERE name = 'Energía Eléctrica'")
                        .query(String.class)
                        .single();

        assertThat(listed(home))
                .contains(OF_OPERATION.stream().map(it -> home + it).toList());
    }

    private String listed(String path) {
        return MORE.matcher(menu(path)).replaceAll("");
    }

    private String menu(String path) {
        String page = page("director", path);
        int start = page.indexOf("class=\"side-menu\"");
        return page.substring(start, page.indexOf("</nav>", start));
    }
}
