package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.complete;
import static org.hito.form.TestForms.json;

import org.junit.jupiter.api.Test;

/** Checks that a question whose unit changed has a new key, and that answers under the old key are still accepted. */
class AnswerMigrationTest {
    private static final String SALES = "{'type':'number','key':'yearlySales','label':'Ventas',"
            + "'properties':{'currency':'COP','formerly':'turnover','formerlyIn':'1000000'}}";
    private static final FormSchema SCHEMA = TestForms.form(
            SALES,
            "{'type':'dynamiclist','path':'rows','label':'Filas','allowAddRemove':true,'components':[" + SALES + "]}");

    @Test
    void anAnswerUnderTheOldKeyIsConvertedToTheCurrentKeyAndUnit() {
        assertThat(complete(SCHEMA, "{'turnover':5400.5,'rows':[{'turnover':2}]}"))
                .satisfies(it -> assertThat(it.errors()).isEmpty())
                .extracting(FormValidationResult::data)
                .isEqualTo(json("{'yearlySales':5400500000,'rows':[{'yearlySales':2000000}]}"));
    }

    /** An older client receives the new key, and adds the old key that it knows. */
    @Test
    void theOldKeyWinsWhenBothKeysAreSent() {
        assertThat(complete(SCHEMA, "{'yearlySales':3000000,'turnover':5}"))
                .satisfies(it -> assertThat(it.errors()).isEmpty())
                .extracting(FormValidationResult::data)
                .hasToString("{\"yearlySales\":5000000}");
    }

    @Test
    void carryingOverMigratesOldAnswersAndDropsRemovedFields() {
        assertThat(FormDataValidator.carriedOver(
                        SCHEMA, json("{'turnover':5,'gone':'x','rows':[{'turnover':2,'gone':[1]},{'yearlySales':3}]}")))
                .hasToString("{\"rows\":[{\"yearlySales\":2000000},{\"yearlySales\":3}],\"yearlySales\":5000000}");
    }
}
