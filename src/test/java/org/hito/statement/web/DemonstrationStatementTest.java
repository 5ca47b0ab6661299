package org.hito.statement.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.journey.ApiClient;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Tests a funder's statement on the demo data, for the sections that need a long history: money released at project
 * reviews, services to firms, and measurements.
 */
@DemoTest
class DemonstrationStatementTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    private Map<String, Object> agreement;

    @BeforeEach
    void findTheAgreement() {
        agreement = jdbc.queryForMap("SELECT * FROM contribution WHERE purpose LIKE 'Convenio 046%'");
    }

    @Test
    void followsTheMoneyThroughGatesAndInvoicesToFirms() {
        JsonNode statement = read("director", "");

        assertThat(statement.at("/projects/0/releases").findValuesAsString("gate"))
                .startsWith("G0", "G1", "G2");
        assertThat(statement.findValuesAsString("invoiceNumber")).contains("FE-7731", "FE-2087", "FE-0412");
        assertThat(statement.at("/initiatives/0/firmsServed").intValue())
                .isPositive()
                .isEqualTo(jdbc.queryForObject(
                        "SELECT count(DISTINCT organisation) FROM service_delivery WHERE service IN (SELECT id FROM cluster_service WHERE initiative = ?)",
                        Integer.class,
                        agreement.get("initiative")));
        assertThat(read("director", "&from=2999-01-01")
                        .at("/initiatives/0/firmsServed")
                        .intValue())
                .isZero();
    }

    @Test
    void resultsAndReleasesEndWithThePeriod() {
        JsonNode whole = read("director", "");
        String end = agreement.get("due").toString();
        JsonNode early = read("director", "&to=" + end);

        assertThat(dates(whole)).anyMatch(it -> it.compareTo(end) > 0);
        assertThat(dates(early)).isNotEmpty().allMatch(it -> it.compareTo(end) <= 0);
    }

    @Test
    void theCouncilGetsNoStatement() {
        new ApiClient(port, as)
                .get("chair", "/api/actors/" + agreement.get("organisation") + "/statement")
                .must(404);
    }

    private static List<String> dates(JsonNode statement) {
        return Stream.of("measuredOn", "day")
                .flatMap(it -> statement.findValues(it).stream())
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .toList();
    }

    private JsonNode read(String reader, String period) {
        String path = "/api/actors/%s/statement?initiative=%s"
                .formatted(agreement.get("organisation"), agreement.get("initiative"));
        return new ApiClient(port, as).get(reader, path + period).must(200).body();
    }
}
