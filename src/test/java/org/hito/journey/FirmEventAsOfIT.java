package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.time.Clock;
import java.time.Duration;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Checks that the page of an event for firms, such as a fair, links to no forms when it is shown as of a past date. The
 * URLs of those forms are easily mistaken for those of lists.
 */
@DemoTest
@AtDepth(Depth.CI)
class FirmEventAsOfIT {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    Clock clock;

    @Test
    void asOfPageOfAFirmEventOffersNoCommands() throws Exception {
        String path = "/encounters/" + jdbc.queryForObject("""
                        SELECT e.id::text FROM encounter e JOIN initiative i ON i.id = e.initiative
                        JOIN encounter_deal d ON d.encounter = e.id WHERE i.demo ORDER BY d.at LIMIT 1
                        """, String.class);
        String form = "href=\"" + path + "/";

        assertThat(page(path, "")).contains(form);
        assertThat(page(path, clock.instant().minus(Duration.ofDays(1)).toString()))
                .contains("data-today")
                .doesNotContain(form);
    }

    private String page(String path, String at) throws Exception {
        return mvc.perform(get(path).queryParam("at", at).with(as.visitor("director")))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
    }
}
