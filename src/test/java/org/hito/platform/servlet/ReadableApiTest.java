package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the summaries, tags and examples of the OpenAPI document, with rules that its linter lacks. */
class ReadableApiTest {

    private static final JsonNode DOCUMENT = JsonMapper.shared().readTree(new File("src/docs/openapi.json"));
    private static final List<JsonNode> OPERATIONS = DOCUMENT.path("paths").findParents("operationId");

    @Test
    void everyOperationHasItsOwnSummary() {
        assertThat(OPERATIONS)
                .isNotEmpty()
                .map(it -> it.path("summary").asString(""))
                .doesNotContain("")
                .doesNotHaveDuplicates();
    }

    @Test
    void operationsUseExactlyTheDescribedTags() {
        assertThat(OPERATIONS.stream().map(it -> it.at("/tags/0")).distinct())
                .as("the tags in use; a new module needs @ApiTag on its package")
                .containsExactlyInAnyOrderElementsOf(DOCUMENT.path("tags").findValues("name"));
    }

    @Test
    void everyExampleFileIsInTheDocument() {
        assertThat(OPERATIONS)
                .filteredOn(it -> it.findValues("application/json").stream().anyMatch(json -> json.has("example")))
                .map(it -> it.path("operationId").asString() + ".json")
                .contains(new File("src/main/resources/api-examples").list());
    }
}
