package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class MeasuresTest {

    @Test
    void aMeasureFollowsItsGapToAnotherPosition() {
        Measures measures = Measures.NONE.with(List.of("firms", "funds"), rows("Invite", "Apply"));

        assertThat(measures.answersFor(List.of("funds", "plan")).path("gaps"))
                .extracting(it -> it.path("measure").asString(""))
                .containsExactly("Apply", "");
    }

    @Test
    void aLaterMeasureWinsUnlessItIsBlankOrAbsent() {
        List<String> gaps = List.of("firms", "funds", "plan");

        Measures measures =
                Measures.NONE.with(gaps, rows("Invite", "Apply", "Write")).with(gaps, rows("Visit", " "));

        assertThat(measures.answersFor(gaps)).isEqualTo(rows("Visit", "Apply", "Write"));
    }

    private static ObjectNode rows(String... measures) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        Stream.of(measures)
                .forEach(it -> data.withArrayProperty("gaps").addObject().put("measure", it));
        return data;
    }
}
