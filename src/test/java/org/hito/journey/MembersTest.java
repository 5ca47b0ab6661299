package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.audit.Forgeries;
import org.hito.audit.RecordCheck;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests the members' agreement of an operating initiative, and its representation of members before governments. */
@DemoTest
class MembersTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    private ApiClient client;
    private String initiative = "";

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
        initiative = "/api/initiatives/"
                + client.get("advisor1", "/api/initiatives?status=OPERATING")
                        .must(200)
                        .body()
                        .path("items")
                        .get(0)
                        .path("id")
                        .asString();
    }

    @Test
    void membersSignWithTheirAccountOrOnPaper(
            @Autowired RecordCheck records, @Autowired JdbcTemplate sql, @Autowired TransactionTemplate transaction) {
        String agreement = initiative + "/agreement";
        assertThat(client.post("council1", agreement, Map.of("data", Map.of("text", "x".repeat(30))))
                        .status())
                .isEqualTo(403);
        JsonNode written = client.post("professional", agreement, data("professional", "write-agreement", Map.of()))
                .must(200)
                .body();
        assertThat(written.path("version").asInt()).isEqualTo(1);
        assertThat(written.path("missing").size()).isGreaterThan(9);

        List<JsonNode> mine = mine("advisor1");
        assertThat(mine).hasSize(1);
        String sign =
                agreement + "/signatures/" + mine.get(0).path("organisation").asString();
        client.post("advisor2", sign, Map.of()).must(404);
        JsonNode signed = client.post("advisor1", sign, Map.of()).must(200).body();
        client.post("advisor1", sign, Map.of()).must(409);
        assertThat(signed.path("signed").get(0).path("onPaper").asBoolean()).isFalse();
        assertThat(mine("advisor1")).isEmpty();

        JsonNode recorded = client.post(
                        "director", agreement + "/signatures", data("director", "sign-agreement", Map.of()))
                .must(200)
                .body();
        assertThat(recorded.path("signed").get(0).path("onPaper").asBoolean()).isTrue();
        assertThat(recorded.path("missing").size())
                .isEqualTo(written.path("missing").size() - 2);

        client.post("director", agreement, data("director", "write-agreement", Map.of()))
                .must(409);
        JsonNode anew = client.post(
                        "director",
                        agreement,
                        Map.of("data", Map.of("text", "Otro texto, con otros derechos y deberes.")))
                .must(200)
                .body();
        assertThat(anew.path("missing").size())
                .isEqualTo(written.path("missing").size());
        client.get("admin", agreement).must(404);

        String forged = "INSERT INTO operation_agreement SELECT initiative, version + 9, text, person, at"
                + " FROM operation_agreement";
        List<String> missed = transaction.execute(status -> Forgeries.missed(records, sql, "agreement", forged));
        assertThat(missed).as("forgeries that the audit does not find").isEmpty();
    }

    private List<JsonNode> mine(String person) {
        return client.get(person, initiative + "/agreement")
                .must(200)
                .body()
                .path("missing")
                .valueStream()
                .filter(it -> it.path("mine").asBoolean())
                .toList();
    }

    @Test
    void membersCanReadButNotEditRepresentationsAndTheirVersions() {
        String register = initiative + "/representation";
        Map<String, JsonNode> underWay = Map.of("outcome", JsonNodeFactory.instance.stringNode("UNDER_WAY"));
        JsonNode recorded = client.post(
                        "professional", register, data("professional", "record-representation", underWay))
                .must(201)
                .body();
        String path = "/api/representations/" + recorded.path("id").asString();

        client.put("director", path, data("director", "record-representation", Map.of()))
                .must(200);

        for (String reader : List.of("advisor3", "council1", "auditor", "secretary")) {
            JsonNode versions = client.get(reader, path + "/versions").must(200).body();
            assertThat(versions.findValuesAsString("outcome")).containsExactly("ACCEPTED", "UNDER_WAY");
            assertThat(client.get(reader, register).must(200).body().path("items"))
                    .hasSize(1);
        }
        for (String reader : List.of("advisor3", "council1", "auditor", "secretary")) {
            assertThat(client.put(reader, path, data("director", "record-representation", Map.of()))
                            .status())
                    .as(reader)
                    .isEqualTo(403);
        }
        client.get("admin", path).must(404);
    }

    /** Returns the data that a client would send if it knew only the schema. */
    private Map<String, Object> data(String person, String form, Map<String, JsonNode> told) {
        String id = initiative.substring(initiative.lastIndexOf('/') + 1);
        JsonNode handed = client.get(person, "/api/forms/" + form + "?initiative=" + id)
                .must(200)
                .body();
        ObjectNode data = new SchemaFiller(
                        () -> client.upload(person, id, "soporte.pdf", ApiClient.PDF)
                                .must(201)
                                .body()
                                .path("id")
                                .asString(),
                        told)
                .fill(handed);
        return Map.of("data", data);
    }
}
