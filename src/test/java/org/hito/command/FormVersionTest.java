package org.hito.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

class FormVersionTest {

    @Test
    void valuesReformattedByTheBrowserCountAsUnchanged() {
        FormVersion opened = opened("{'text':'a\\nb','amount':10.50,'tags':['x','y'],'box':false,'none':null}");

        assertThat(opened.had("text", " a\r\nb")).isTrue();
        assertThat(opened.had("amount", json("10.5"))).isTrue();
        assertThat(opened.had("tags", json("['y','x']"))).isTrue();
        assertThat(opened.had("box", null)).isTrue();
        assertThat(opened.had("none", List.of(""))).isTrue();
        assertThat(opened.had("amount", json("105"))).isFalse();
        assertThat(opened.had("text", null)).isFalse();
    }

    @Test
    void theSameChangeTwiceIsNoConflict() {
        FormVersion opened = opened("{'name':'old'}");

        assertThat(opened.conflicts("name", "new", "new")).isFalse();
        assertThat(opened.conflicts("name", "old", "new")).isFalse();
        assertThat(opened.conflicts("name", "new", "old")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"abc,abd,abcd", "xb,ay,xy", "b,abd,bd", "ax,yb,yx", "xb,yb,", "b,yb,", "abb,abc,"})
    void changesToDifferentRowsAreCombined(String theirs, String mine, String merged) {
        FormVersion opened = FormVersion.of(Map.of("rows", rows("ab")).entrySet());

        assertThat(opened.mergeRows("rows", rows(theirs), rows(mine)))
                .isEqualTo(Optional.ofNullable(merged).map(FormVersionTest::rows));
    }

    private static ArrayNode rows(String letters) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        letters.chars().forEach(it -> rows.addObject().put("name", Character.toString(it)));
        return rows;
    }

    private static FormVersion opened(String values) {
        return FormVersion.parse(FormVersion.of(json(values).properties()).toString())
                .orElseThrow();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
