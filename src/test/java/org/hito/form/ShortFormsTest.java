package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what a form's page preselects, folds away and leaves out. */
class ShortFormsTest {
    private static final String NAME =
            "{'type':'textfield','key':'name','label':'Nombre','validate':{'required':true}}";
    private static final String INVOICE = "{'type':'textfield','key':'invoice','label':'Factura'}";
    private static final String CONTRACT = "{'type':'textfield','key':'contract','label':'Contrato'}";

    @Test
    void optionalFieldsAreFoldedUnlessTheyHaveAValueOrAnError() {
        FormSchema form = TestForms.form(NAME, INVOICE, CONTRACT);

        assertThat(page(form, "{}"))
                .contains("<details", "Más datos", "Factura · Contrato")
                .doesNotContain("open=");
        assertThat(page(form, "{'contract':'12'}")).contains("open=");
        assertThat(Page.fields(form, "{}", List.of(FieldError.of("contract", "type"))))
                .contains("open=");
    }

    @Test
    void singleLeadingAndProminentFieldsStayInView() {
        String prominent = INVOICE.replace("}", ",'properties':{'prominent':'true'}}");

        assertThat(page(TestForms.form(NAME, INVOICE), "{}")).doesNotContain("<details");
        assertThat(page(TestForms.form(INVOICE, CONTRACT, NAME), "{}")).doesNotContain("<details");
        assertThat(page(TestForms.form(NAME, prominent, CONTRACT), "{}")).doesNotContain("<details");
    }

    @Test
    void thePesoAndAnOnlyRecordArePreselected() {
        assertThat(page(choice("USD", "COP"), "{}")).containsPattern("COP.\\s+selected");
        assertThat(page(choice("USD", "COP"), "{'choice':'USD'}")).containsPattern("USD.\\s+selected");
        assertThat(page(choice(UUID.randomUUID()), "{}")).contains("selected");
        assertThat(TestForms.errors(TestForms.complete(choice("COP"), "{}"))).containsExactly("choice required");
    }

    @Test
    void aDecisionIsNeverPreselected() {
        assertThat(page(choice("APPROVE"), "{}")).doesNotContain("selected");
        assertThat(page(choice(UUID.randomUUID(), UUID.randomUUID()), "{}")).doesNotContain("selected");
    }

    @Test
    void aFieldForSomeYearsFollowsTheDateAndKeepsItsText() {
        FormSchema form = TestForms.form(
                        "{'type':'datetime','subtype':'date','key':'day','dateLabel':'Fecha'}", INVOICE)
                .showingInYears("invoice", List.of(2024));

        assertThat(page(form, "{'day':'2025-01-01'}")).doesNotContain("Factura").contains("data-depends-on=\"day\"");
        assertThat(page(form, "{'day':'2024-12-31'}")).contains("Factura");
        assertThat(page(form, "{'day':'2025-01-01','invoice':'F-7'}")).contains("F-7");
    }

    private static FormSchema choice(Object... values) {
        String options = Stream.of(values)
                .map(it -> "{'label':'%s','value':'%s'}".formatted(it, it))
                .collect(Collectors.joining(","));
        return TestForms.form("{'type':'select','key':'choice','label':'Opción','validate':{'required':true},'values':["
                + options + "]}");
    }

    private static String page(FormSchema form, String data) {
        return Page.fields(form, data, List.of());
    }
}
