package org.hito.platform.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ExactSchemasTest {

    enum Size {
        SMALL
    }

    record Owner(String name) {}

    record Example(
            int count,
            String name,
            @Nullable Size size,
            @Nullable Owner owner,
            List<@Nullable String> cells,
            Map<String, @Nullable Integer> totals,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String warning,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes,
            @Secret String token) {}

    record Input(
            String unchecked,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED) @Nullable
            String name) {}

    @Test
    void aResponseFieldIsRequiredUnlessItCanBeOmitted() {
        assertThat(described(Example.class, false).path("required"))
                .extracting(JsonNode::asString)
                .containsExactlyInAnyOrder("count", "name", "size", "owner", "cells", "totals");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name/type                        | "string"
            warning/type                     | "string"
            size/enum                        | ["SMALL",null]
            owner/anyOf                      | [{"$ref":"#/components/schemas/Owner"},{"type":"null"}]
            cells/items/type                 | ["string","null"]
            notes/items/type                 | "string"
            totals/additionalProperties/type | ["integer","null"]
            """)
    void nullIsAllowedOnlyWhereItIsWritten(String pointer, String expected) {
        assertThat(described(Example.class, false).at("/properties/" + pointer)).hasToString(expected);
    }

    @Test
    void aRequestFieldIsRequiredOnlyIfItIsDeclared() {
        JsonNode schema = described(Input.class, true);

        assertThat(schema.path("required")).extracting(JsonNode::asString).containsExactly("name");
        assertThat(schema.at("/properties/name/type").asString()).isEqualTo("string");
    }

    private static JsonNode described(Class<?> type, boolean request) {
        var schema = new ModelConverters(true).read(type).get(type.getSimpleName());
        ExactSchemas.describe(schema, type, request);
        return JsonMapper.shared().readTree(Json31.pretty(schema));
    }
}
