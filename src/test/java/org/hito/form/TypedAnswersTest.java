package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.errors;
import static org.hito.form.TestForms.json;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/** Checks that values typed in any usual notation are stored alike, and that unreadable ones are rejected with a hint. */
class TypedAnswersTest {
    private static final FormSchema PESOS = TestForms.form(
            "{'type':'number','key':'amount','label':'Monto','decimalDigits':2,'properties':{'currency':'COP'}}");
    private static final FormSchema CHOSEN = TestForms.form(
            "{'type':'number','key':'amount','label':'Monto','decimalDigits':2,'properties':{'currency':'money'}}",
            "{'type':'select','key':'money','label':'Moneda','values':"
                    + "[{'value':'COP','label':'Pesos'},{'value':'USD','label':'Dólares'}]}");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1500000",
                "1.500.000",
                "1,500,000",
                "1 500 000",
                "1\u00a0500\u202f000",
                "$ 1.500.000",
                "$1500000",
                "COP 1.500.000",
                "1.500.000 COP",
                "cop$1.500.000",
                "1'500.000",
                "1’500.000",
                "1´500,000",
                "1.500.000,00",
                "$1,500,000.00",
                "$ 1.500.000,oo",
                "1.500.000.-",
                "1.500.000 pesos",
                "$1.500.000 M/CTE",
                "1,5 millones",
                "1,5 M",
                "1,5 M COP",
                "1.5 millones de pesos"
            })
    void anAmountIsReadInEveryUsualWay(String typed) {
        assertThat(kept(PESOS, typed(PESOS, typed))).isEqualTo(json("{'amount':1500000}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "1.500 millones;1500000000",
                "5,4 mil millones;5400000000",
                "12,50;12.5",
                "$ 0;0",
                "1'234.567,89;1234567.89"
            })
    void millionsAndCentsAreParsed(String typed, String amount) {
        assertThat(kept(PESOS, typed(PESOS, typed))).hasToString("{\"amount\":" + amount + "}");
    }

    /** These amounts are in another currency or ambiguous, so they cannot be stored as pesos. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "USD 1.500",
                "€ 20",
                "1.500,000",
                "1.50.000",
                "15.00.000",
                "1,234 millones",
                "mucho",
                "1500 2.5 x"
            })
    void anAmbiguousAmountIsRejected(String typed) {
        ObjectNode sent = typed(PESOS, typed);

        assertThat(refused(PESOS, sent)).isEqualTo("Escriba solo el monto, en COP, por ejemplo 1.500.000");
        assertThat(sent.path("amount").asString()).isEqualTo(typed);
    }

    @Test
    void aCurrencySymbolIsAcceptedOnlyIfItMatchesTheSelectedCurrency() {
        assertThat(kept(CHOSEN, typed(CHOSEN, "US$ 1,500.00", "money", "USD")))
                .isEqualTo(json("{'amount':1500,'money':'USD'}"));
        assertThat(refused(CHOSEN, typed(CHOSEN, "US$ 1,500.00", "money", "COP")))
                .isEqualTo("Escriba solo el monto, por ejemplo 1.500.000; la moneda se indica aparte");
    }

    @Test
    void anAmountIsShownWithThousandsSeparatorsAndItsCurrency() {
        ObjectNode data = json("{'amount':1500000.5}");

        assertThat(view(PESOS, data, "es").value()).isEqualTo("1.500.000,50");
        assertThat(view(PESOS, data, "en").value()).isEqualTo("1,500,000.50");
        assertThat(view(PESOS, data, "es").unit()).isEqualTo("COP");
        assertThat(FormValues.of(PESOS, data, id -> null, TestForms.messages(), TestForms.SPANISH))
                .extracting(FormValue::text)
                .containsExactly("1.500.000,50 COP");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "phone;300.123.4567;300 123 4567",
                "phone;300\u00a0123\u202f4567;300 123 4567",
                "phone;+57 (604) 123–4567;+57 (604) 123-4567",
                "phone;Tel: 604 123 4567;604 123 4567",
                "mail;ana@miel.example.;ana@miel.example",
                "mail;mailto:ana@miel.example;ana@miel.example",
                "mail;\u200bana@miel.example\ufeff;ana@miel.example",
                "mail;Ana Ruiz <ana@miel.example>;ana@miel.example",
                "tax-id;901.850.004 - 4;901.850.004-4",
                "tax-id;901 850 005-1;901.850.005-1",
                "tax-id;901850004;901.850.004-4",
                "tax-id;NIT 9018500044;901.850.004-4",
                "tax-id;901850004-5;901.850.004-5",
                "hour;9:15 pm;21:15",
                "hour;21.15;21:15",
                "hour;9 p.\u00a0m.;21:00",
                "hour;12 m;12:00",
                "hour;12:05 a. m.;00:05",
                "hour;9:5;9:5",
                "hour;temprano;temprano"
            })
    void differentSpellingsOfAFormattedTextAreNormalised(String holds, String typed, String read) {
        FormSchema schema = TestForms.form(
                "{'type':'textfield','key':'amount','label':'L','properties':{'holds':'" + holds + "'}}");

        assertThat(typed(schema, typed)).isEqualTo(json("{'amount':'" + read + "'}"));
    }

    /** An API client must follow the schema exactly. */
    @Test
    void anAmountSentAsJsonMustBeANumber() {
        assertThat(errors(TestForms.complete(PESOS, "{'amount':'1.500.000'}"))).containsExactly("amount type");
        assertThat(TestForms.complete(PESOS, "{'amount':1500000}").data()).isEqualTo(json("{'amount':1500000}"));
    }

    @Test
    void moneyHasNoThirdDecimalEvenIfItsFormSetsNoLimit() {
        FormSchema form =
                TestForms.form("{'type':'number','key':'amount','label':'Monto','properties':{'currency':'COP'}}");

        assertThat(kept(form, typed(form, "500.000"))).isEqualTo(json("{'amount':500000}"));
    }

    private static ObjectNode typed(FormSchema schema, String text, String... more) {
        MultiValueMap<String, String> params = new LinkedMultiValueMap<>();
        params.add("amount", text);
        for (int i = 0; i < more.length; i += 2) {
            params.add(more[i], more[i + 1]);
        }
        return HtmlFormDecoder.decode(schema, params);
    }

    private static ObjectNode kept(FormSchema schema, ObjectNode sent) {
        return FormDataValidator.check(schema, sent, json("{}"), FormDataValidator.Mode.COMPLETE)
                .data();
    }

    private static String refused(FormSchema schema, ObjectNode sent) {
        return FormDataValidator.check(schema, sent, json("{}"), FormDataValidator.Mode.COMPLETE).errors().stream()
                .map(it -> it.message(TestForms.messages(), TestForms.SPANISH))
                .findFirst()
                .orElse("");
    }

    private static ViewNode view(FormSchema schema, ObjectNode data, String language) {
        return FormView.of(schema, data, java.util.List.of(), TestForms.messages(), Locale.forLanguageTag(language))
                .nodes()
                .get(0);
    }
}
