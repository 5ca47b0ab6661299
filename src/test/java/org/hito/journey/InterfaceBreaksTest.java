package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks that {@link ReleasedInterfaceTest} can fail: each kind of break is found, and only the right entry excuses it. */
class InterfaceBreaksTest {

    private static final JsonNode RELEASED =
            JsonMapper.shared().readTree(ReleasedInterfaceTest.RELEASE.resolve("openapi.json"));

    private static final String CHANGELOG = """
            # Changelog

            ## 0.8.0

            ### Action needed

            - `GET /api/projects` no longer takes
              `stage`. Use `gate`.
            - `TaskView` has lost `due`.
            - `*.self` is gone.

            ### New

            - `GET /api/search` finds passages.

            ## 0.7.0

            ### Action needed

            - `GET /api/me` is gone.
            """;

    /** A change without a value removes the node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /paths/~1api~1search                                 |                    | GET /api/search is gone
            /paths/~1api~1me/get/operationId                     | "me"               | GET /api/me has another operation id
            /paths/~1api~1me/get/responses/200                   |                    | GET /api/me 200 is gone
            /paths/~1api~1me/get/responses/200/content           | {"text/csv":{}}    | GET /api/me application/json is gone
            /paths/~1api~1me/get/responses/200/headers           |                    | Hito-Ignored-Parameters is gone
            /paths/~1api~1me/get/parameters    | [{"name":"team","required":true}]    | GET /api/me team is newly required
            /paths/~1api~1projects/get/parameters                | []                 | GET /api/projects stage is gone
            /components/schemas/SentGrounds                      |                    | SentGrounds is gone
            /components/schemas/TaskView/properties/definition   |                    | TaskView definition is gone
            /components/schemas/TaskView/properties/due/type     | ["integer","null"] | TaskView due has another type
            /components/schemas/TaskView/properties/name/type    | ["string","null"]  | TaskView name may be null now
            /components/schemas/TaskView/required                | []                 | TaskView name may be missing now
            /components/schemas/SentAct/required                 | ["until"]          | SentAct until is newly required
            /components/schemas/SentAct/properties/until/type    | "string"           | SentAct until no longer accepts null
            /components/schemas/SentAct/properties/grounds/enum  | ["NONE"]           | SentAct grounds takes only
            /components/schemas/InitiativeJson/properties/status/enum | ["ASLEEP"]    | InitiativeJson status CLOSED is gone
            """)
    void findsEachKindOfBreak(String pointer, String value, String expected) {
        JsonNode changed = RELEASED.deepCopy();
        JsonPointer place = JsonPointer.compile(pointer);
        ObjectNode parent = changed.withObject(place.head());
        String name = place.last().getMatchingProperty();
        if (value == null) {
            parent.remove(name);
        } else {
            parent.set(name, JsonMapper.shared().readTree(value));
        }

        assertThat(OpenApiBreakingChanges.between(RELEASED, changed))
                .anyMatch(it -> it.toString().startsWith(expected));
    }

    @Test
    void additionsAreNoBreak() {
        JsonNode changed = RELEASED.deepCopy();
        changed.withObject("/paths/~1api~1news/get").put("operationId", "news");
        changed.withArray("/paths/~1api~1tasks/get/parameters").addObject().put("name", "team");
        changed.withObject("/components/schemas/TaskView/properties/news").put("type", "string");
        changed.withArray("/components/schemas/InitiativeJson/properties/status/enum")
                .add("ASLEEP");

        assertThat(OpenApiBreakingChanges.between(RELEASED, changed)).isEmpty();
    }

    @Test
    void aBreakIsNamedOnlyByOneItemOfTheNewestRequiredActions() {
        assertThat(isNamed("GET /api/projects", "stage")).isTrue();
        assertThat(isNamed("TaskView", "due")).isTrue();
        assertThat(isNamed("RoundView", "self")).isTrue();

        assertThat(isNamed("TaskView", "stage")).as("in two items").isFalse();
        assertThat(isNamed("Task", "due")).as("part of a name").isFalse();
        assertThat(isNamed("GET /api/search")).as("under another heading").isFalse();
        assertThat(isNamed("GET /api/me")).as("in an earlier release").isFalse();
    }

    private static boolean isNamed(String... names) {
        return new InterfaceBreak(List.of(names), "is gone").isNamedIn(CHANGELOG);
    }
}
