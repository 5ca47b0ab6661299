package org.hito.workflow.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.form.FormInvalid;
import org.hito.form.FormSchema;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.task.form.FormSubmission;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;

/** Checks the answers to a form that uses ordinary options of Camunda Modeler, and the texts that people really send. */
@HitoTest
class ModelerOptionsTest {

    private static final String FORM = """
            {"id": "order", "type": "default", "components": [
              {"type": "textfield", "key": "code", "label": "Código", "properties": {"example": "OC-12"},
               "validate": {"pattern": "^OC-[0-9]+$", "patternErrorMessage": "Use el número de la orden, como {OC-12}"}},
              {"type": "datetime", "subtype": "date", "key": "delivery", "dateLabel": "Entrega", "disallowPassedDates": true},
              {"type": "textfield", "key": "phone", "label": "Teléfono", "properties": {"holds": "phone", "example": "3001234567"},
               "validate": {"pattern": "^[+]?[0-9 ()-]{7,30}$"}},
              {"type": "textfield", "key": "taxId", "label": "NIT", "properties": {"holds": "tax-id"}}]}
            """;

    private final FormSchema schema = FormSchema.read("request/order.form", FORM);

    @Autowired
    FormSubmission submission;

    @Test
    void theFormsOwnMessageExplainsItsPattern() {
        assertThat(errors(Map.of("code", "12"), Map.of())).containsExactly("Use el número de la orden, como {OC-12}");
    }

    @Test
    void aPassedDateIsRefusedUnlessTheFormStartedWithIt() {
        Map<String, String> yesterday =
                Map.of("delivery", TestClock.today().minusDays(1).toString());

        assertThat(errors(yesterday, Map.of())).singleElement().asString().startsWith("Escriba una fecha a partir del");
        assertThat(errors(yesterday, yesterday)).isEmpty();
        assertThat(errors(Map.of("delivery", TestClock.today().toString()), Map.of()))
                .isEmpty();
    }

    @Test
    void aPhoneNumberWithDotsIsAcceptedAndAShortenedTaxIdIsExplained() {
        assertThat(errors(Map.of("phone", "300.123.4567", "taxId", "9.00123E+08"), Map.of()))
                .singleElement()
                .asString()
                .contains("Excel", "9.00123E+08");
    }

    private List<String> errors(Map<String, String> sent, Map<String, String> initial) {
        try {
            submission.accept(
                    schema,
                    JsonMapper.shared().valueToTree(sent),
                    JsonMapper.shared().valueToTree(initial),
                    null);
            return List.of();
        } catch (FormInvalid invalid) {
            return invalid.errors().stream().map(it -> it.message()).toList();
        }
    }
}
