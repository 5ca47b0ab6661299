package org.hito.operation.year.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.form.FieldError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Checks that an action starts only after the actions that it depends on have ended. */
class PlanOrderTest {

    @ParameterizedTest
    @CsvSource({"2027-12-31, false", "2028-01-01, true", "2027-01-01, false"})
    void rejectsAnActionThatStartsBeforeItsPredecessorEnds(String start, boolean right) {
        var rows = new JsonMapper().readTree("""
                        [{"name":"Red","start":"%s","end":"2028-02-15","waitsFor":"2"},
                         {"name":"Exportar","start":"2027-01-01","end":"2027-12-31"}]
                        """.formatted(start));

        List<FieldError> wrong = PlanYearHandler.dependencyErrors(rows);

        assertThat(wrong).hasSize(right ? 0 : 1).allSatisfy(it -> {
            assertThat(it.field()).isEqualTo("actions[0].start");
            assertThat(it.args()).containsEntry("limit", "2028-01-01").containsEntry("actual", "Exportar");
        });
    }
}
