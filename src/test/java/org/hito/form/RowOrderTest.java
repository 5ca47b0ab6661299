package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.json;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;

/** Rows move without script, and what refers to their place follows. */
class RowOrderTest {

    private static final FormSchema FORM =
            TestForms.form("{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,'components':["
                    + "{'type':'number','key':'rank','label':'Orden','properties':{'position':'true'}},"
                    + "{'type':'textfield','key':'name','label':'Nombre'},"
                    + "{'type':'textfield','key':'after','label':'Después de','properties':{'rowNumbers':'true'}}]}");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "up:rows:aaaaaaaaaaaa     | 3 | abc | 1, 2",
                "down:rows:cccccccccccc   | 3 | abc | 1, 2",
                "down:rows:aaaaaaaaaaaa   | 3 | bac | 2, 1",
                "remove:rows:aaaaaaaaaaaa | 3 | bc  | 1",
                "remove:rows:aaaaaaaaaaaa | 1 | cb  | 2",
                "remove:rows:dddddddddddd | 3 | abc | 1, 2",
                "refresh        | 1 | cab | 2, 3",
                "refresh        | 0 | cab | 2, 3",
                "refresh        | 9 | abc | 1, 2",
                "refresh        | x | abc | 1, 2"
            })
    void aRowGoesWhereItIsSent(String button, String positionOfLast, String order, String after) {
        MultiValueMap<String, String> params = MultiValueMap.fromSingleValue(Map.of(
                "_action", button,
                "_row.rows[0]", "aaaaaaaaaaaa",
                "_row.rows[2]", "cccccccccccc",
                "rows[0].name", "a",
                "rows[1].name", "b",
                "rows[2].name", "c",
                "rows[2].after", "1, 2",
                "_position.rows[2]", positionOfLast));

        JsonNode rows = HtmlFormDecoder.edit(FORM, params, json("{}")).path("rows");

        assertThat(String.join("", rows.findValuesAsString("name"))).isEqualTo(order);
        assertThat(rows.findValuesAsString("after")).containsExactly(after);
    }

    @Test
    void ranksThatAreLeftOutCountTheRowsAndOthersStay() {
        assertThat(RowPositions.numbered(FORM, json("{'rows':[{'rank':1},{}]}")))
                .isEqualTo(json("{'rows':[{'rank':1},{'rank':2}]}"));
        assertThat(RowPositions.numbered(FORM, json("{'rows':[{'rank':5},{'rank':5}]}")))
                .isEqualTo(json("{'rows':[{'rank':5},{'rank':5}]}"));
    }
}
