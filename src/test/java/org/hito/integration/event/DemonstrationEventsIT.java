package org.hito.integration.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/**
 * Checks, with the demo data, that the ids and links in the event feed lead to records that the polling user may open.
 */
@DemoTest
@AtDepth(Depth.CI)
class DemonstrationEventsIT {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @ParameterizedTest
    @ValueSource(strings = {"director", "council1", "advisor1"})
    void theFirstEventOfEachTypeLinksToAReadableRecord(String user, @Autowired EventTypes types) {
        RequestPostProcessor reader = as.person(user);

        List<String> subjects = types.names().stream()
                .filter(type -> !type.startsWith("hito.task."))
                .flatMap(type -> read(reader, "/api/events?limit=1&types=" + type, "subject").stream())
                .distinct()
                .toList();

        assertThat(subjects)
                .isNotEmpty()
                .allSatisfy(it -> Answer.of(mvc, 200, get("/api" + it).with(reader)));
    }

    @Test
    void expensesAndReceiptsAreNamedByTheirRowsInTheTables() {
        RequestPostProcessor reader = as.person("director");
        String events = "/api/events?limit=1&types=";

        for (String type : List.of("hito.project.expense-recorded", "hito.contribution.expense-recorded")) {
            assertThat(read(reader, events + type, "data.expense"))
                    .hasSize(1)
                    .isSubsetOf(read(reader, "/api/tables/expenses.json?limit=200", "id"));
        }
        assertThat(read(reader, events + "hito.contribution.received", "data.receipt"))
                .hasSize(1)
                .isSubsetOf(read(reader, "/api/tables/receipts.json?limit=200", "id"));
    }

    private List<String> read(RequestPostProcessor reader, String path, String field) {
        return JsonPath.read(Answer.of(mvc, 200, get(path).with(reader)), "$.items[*]." + field);
    }
}
