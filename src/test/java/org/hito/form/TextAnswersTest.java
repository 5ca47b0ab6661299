package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.form.TestForms.complete;
import static org.hito.form.TestForms.errors;
import static org.hito.form.TestForms.form;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class TextAnswersTest {
    private final FormSchema required = form(
            "{'type':'textarea','key':'a','label':'A','validate':{'required':true,'minLength':10,'maxLength':20}}");
    private final FormSchema line = form("{'type':'textfield','key':'a','label':'A'}");

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'a':null}", "{'a':''}", "{'a':'  \\n '}"})
    void aRequiredTextThatIsMissingOrBlankIsAskedFor(String sent) {
        assertThat(errors(complete(required, sent))).containsExactly("a required");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'a':1}", "{'a':true}", "{'a':['texto largo']}", "{'a':{'b':1}}"})
    void anythingButATextIsOfTheWrongType(String sent) {
        assertThat(errors(complete(required, sent))).containsExactly("a type");
    }

    @Test
    void lengthsIgnoreSurroundingWhitespace() {
        assertThat(errors(complete(required, "{'a':'   corto      '}"))).containsExactly("a minLength");
        assertThat(complete(required, "{'a':'   justo diez '}").data().path("a").stringValue())
                .isEqualTo("justo diez");
        assertThat(errors(complete(required, "{'a':'" + "x".repeat(21) + "'}"))).containsExactly("a maxLength");
    }

    @Test
    void lengthsCountCodePoints() {
        assertThat(errors(complete(required, "{'a':'" + "🌱".repeat(10) + "'}")))
                .isEmpty();
        assertThat(errors(complete(required, "{'a':'" + "🌱".repeat(21) + "'}")))
                .containsExactly("a maxLength");
    }

    @Test
    void unicodeAndLineEndingsAreNormalised() {
        assertThat(complete(required, "{'a':'Medelli\u0301n\\r\\nAntioquia'}")
                        .data()
                        .path("a")
                        .stringValue())
                .isEqualTo("Medellín\nAntioquia");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\u0000b", "a\\u001bb", "\\ud800", "una\\notra"})
    void controlCharactersAndLineEndsInALineAreRefused(String text) {
        assertThat(errors(complete(line, "{'a':'" + text + "'}"))).containsExactly("a type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u200b", "\u00a0", "\ufeff ", "\u200d\u200c", "\u3164", "\u2800", "\u200e\ufe0f"})
    void invisibleTextIsMissing(String text) {
        assertThat(errors(complete(required, "{'a':'" + text.repeat(10) + "'}")))
                .containsExactly("a required");
    }

    @Test
    void zeroWidthJoinersAndLineBreaksFromMicrosoftWordAreKept() {
        assertThat(complete(required, "{'a':'\ufeff\u00a0Ana 👩\u200d🔬\\u000bdos\\ttres\u200b'}")
                        .data()
                        .path("a")
                        .stringValue())
                .isEqualTo("Ana 👩\u200d🔬\ndos\ttres");
    }

    @Test
    void aStoredTextWithControlCharactersIsAcceptedUnchangedAndCleaned() {
        ObjectNode stored = TestForms.JSON.createObjectNode().put("a", "Acta\u0007\nfinal");

        FormValidationResult outcome = FormDataValidator.check(line, stored, stored, FormDataValidator.Mode.COMPLETE);

        assertThat(outcome.errors()).isEmpty();
        assertThat(outcome.data().path("a").stringValue()).isEqualTo("Acta final");
    }

    @Test
    void anOrganisationFieldRejectsATaxIdWithAWrongCheckDigit() {
        FormSchema schema = form("{'type':'textfield','key':'a','label':'A','properties':{'holds':'organisation'}}");

        assertThat(errors(complete(schema, "{'a':'901900693-9'}"))).containsExactly("a pattern");
        assertThat(errors(complete(schema, "{'a':'901900693-4'}"))).isEmpty();
        assertThat(errors(complete(schema, "{'a':'Taller 901900693-9'}"))).isEmpty();
        assertThat(errors(complete(line, "{'a':'901900693-9'}"))).isEmpty();
    }

    @Test
    void aPatternIsSearchedForAndTheRefusalShowsAnExample() {
        FormSchema schema = form("{'type':'textfield','key':'a','label':'A','validate':{'pattern':'^[A-U][0-9]{4}$'},"
                + "'properties':{'example':'D3511'}}");

        assertThat(errors(complete(schema, "{'a':'D3511'}"))).isEmpty();
        assertThat(errors(complete(schema, "{}"))).isEmpty();
        FieldError error = complete(schema, "{'a':'energía'}").errors().get(0);
        assertThat(error.code()).isEqualTo("pattern");
        assertThat(error.args()).containsEntry("example", "D3511");
    }

    @Test
    void aPatternBombTakesTimeOnlyInProportionToTheText() {
        FormSchema schema = form("{'type':'textfield','key':'a','label':'A','validate':{'pattern':'^(a+)+$',"
                + "'maxLength':20000},'properties':{'example':'aaa'}}");
        String bomb = "a".repeat(19_999) + "!";

        assertTimeoutPreemptively(
                Duration.ofSeconds(2),
                () -> assertThat(errors(complete(schema, "{'a':'" + bomb + "'}")))
                        .containsExactly("a pattern"));
        assertTimeoutPreemptively(
                Duration.ofSeconds(2),
                () -> assertThat(new FieldPattern("(a+)+$", "a").accepts("a".repeat(50_000) + "!"))
                        .isFalse());
    }

    @Test
    void tenMegabytesAreRefusedByLengthAlsoInADraft() {
        ObjectNode sent = TestForms.JSON.createObjectNode().put("a", "x".repeat(10_000_000));
        ObjectNode none = TestForms.JSON.createObjectNode();

        for (FormDataValidator.Mode mode : FormDataValidator.Mode.values()) {
            FormValidationResult outcome = FormDataValidator.check(line, sent, none, mode);
            assertThat(errors(outcome)).containsExactly("a maxLength");
            assertThat(outcome.data()).isEmpty();
        }
    }

    @Test
    void theExportedSchemaStatesTheDefaultMaxLength() {
        FormSchema schema = form(
                "{'type':'textfield','key':'a','label':'A'}",
                "{'type':'group','id':'g','label':'G','components':[{'type':'textarea','key':'b','label':'B'}]}");

        assertThat(schema.json().at("/components/0/validate/maxLength").intValue())
                .isEqualTo(300);
        assertThat(schema.json()
                        .at("/components/1/components/0/validate/maxLength")
                        .intValue())
                .isEqualTo(10_000);
        assertThat(errors(complete(schema, "{'a':'" + "x".repeat(301) + "'}"))).containsExactly("a maxLength");
    }
}
