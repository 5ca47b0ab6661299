package org.hito.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

@DemoTest
@AtDepth(Depth.CI)
class DemonstrationPrioritiesIT {

    @Test
    void theCouncilHasSharedASumAndSkippedItsLargestProject(
            @Autowired MockMvc mvc, @Autowired As as, @Autowired JdbcClient jdbc) {
        UUID round = jdbc.sql("""
                        SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item
                        WHERE i.title LIKE 'Prioridades para%'""").query(UUID.class).single();

        String vote = Answer.of(mvc, 200, get("/api/rounds/" + round).with(as.person("chair")));

        assertThat(JsonPath.<List<String>>read(vote, "$.choice.options[*].standing"))
                .as(vote)
                .containsExactly("DOES_NOT_FIT", "CHOSEN", "CHOSEN");
    }
}
