package org.hito.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

    private static FormVersion opened(String values) {
        return FormVersion.parse(FormVersion.of(json(values).properties()).toString())
                .orElseThrow();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
