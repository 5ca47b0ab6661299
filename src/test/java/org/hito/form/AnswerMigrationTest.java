package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.complete;
import static org.hito.form.TestForms.json;

import org.junit.jupiter.api.Test;

/** Checks that a question whose unit changed has a new key, and that only stored answers are converted. */
class AnswerMigrationTest {
    private static final String SALES = "{'type':'number','key':'yearlySales','label':'Ventas',"
            + "'properties':{'currency':'COP','formerly':'turnover','formerlyIn':'1000000'}}";
    private static final FormSchema SCHEMA = TestForms.form(
            SALES,
            "{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,'components':[" + SALES + "]}");

    @Test
    void aRequestMayNotUseTheOldKey() {
        FormValidationResult result = complete(SCHEMA, "{'yearlySales':3000000,'turnover':5,'rows':[{'turnover':2}]}");

        assertThat(result.errors())
                .containsExactlyInAnyOrder(
                        FieldError.of("turnover", "unknown"), FieldError.of("rows[0].turnover", "unknown"));
        assertThat(result.data().path("yearlySales").asInt()).isEqualTo(3_000_000);
    }

    @Test
    void aStoredAnswerUnderTheCurrentKeyWins() {
        assertThat(FormDataValidator.carriedOver(SCHEMA, json("{'yearlySales':3000000,'turnover':5}")))
                .hasToString("{\"yearlySales\":3000000}");
    }

    @Test
    void carryingOverMigratesOldAnswersAndDropsRemovedFields() {
        assertThat(FormDataValidator.carriedOver(
                        SCHEMA, json("{'turnover':5,'gone':'x','rows':[{'turnover':2,'gone':[1]},{'yearlySales':3}]}")))
                .hasToString("{\"rows\":[{\"yearlySales\":2000000},{\"yearlySales\":3}],\"yearlySales\":5000000}");
    }
}
