package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the OpenAPI compatibility check finds real breaking changes, although it tolerates descriptions that only
 * became more exact.
 */
class InterfaceBreaksTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final JsonNode CURRENT = JSON.readTree(Path.of("src/docs/openapi.json"));
    private static final JsonNode RELEASED =
            JSON.readTree(Path.of("src/test/resources/released/18e81ffd/openapi.json"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            /paths/~1api~1me/get/operationId                        | "me"               | another operation id
            /paths/~1api~1me/get/responses/200/content              | {"text/csv":{}}    | */* is gone
            /paths/~1api~1projects/get/parameters                   | []                 | query stage is gone
            /components/schemas/TaskView/properties/due/type        | ["integer","null"] | .due has another type
            /components/schemas/TaskView/properties/project/anyOf   | [{},{"type":"null"}] | .project.id is gone
            /components/schemas/CorrectionResult/properties/corrected | {"type":"string"} | .corrected has another type
            /components/schemas/SentAct/required                    | ["until"]          | .until is newly required
            """)
    void detectsBreakingChangesAgainstAnInexactReleasedSpec(String pointer, String value, String message) {
        assertBreak(RELEASED, pointer, value, message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            /components/schemas/TaskView/properties/name/type | ["string","null"] | .name may be null now
            /components/schemas/TaskView/required             | []                | .name may be missing now
            /components/schemas/SentAct/properties/until/type | "string"          | .until no longer accepts null
            """)
    void detectsBreakingChangesAgainstAnExactSpec(String pointer, String value, String message) {
        assertBreak(CURRENT, pointer, value, message);
    }

    private static void assertBreak(JsonNode released, String pointer, String value, String message) {
        JsonNode changed = CURRENT.deepCopy();
        JsonPointer place = JsonPointer.compile(pointer);
        changed.withObject(place.head()).set(place.last().getMatchingProperty(), JSON.readTree(value));

        assertThat(OpenApiBreakingChanges.between(released, CURRENT))
                .filteredOn(it -> it.contains(message))
                .isEmpty();
        assertThat(OpenApiBreakingChanges.between(released, changed)).anyMatch(it -> it.contains(message));
    }
}
