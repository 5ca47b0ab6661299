package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.form.TestForms.complete;
import static org.hito.form.TestForms.errors;

import org.junit.jupiter.api.Test;

/** Checks that forms saved by Camunda Modeler behave as they do in Camunda's own forms. */
class ModelerFormTest {

    private static final FormSchema FORM = TestForms.form(
            "{'type':'text','id':'Field_Text','text':'# Text'}",
            "{'type':'number','key':'weight','label':'Peso','appearance':{'suffixAdorner':'kg'},'validate':{'required':false}}",
            "{'type':'number','key':'lot','label':'Lote','increment':'5'}",
            "{'type':'textfield','key':'mail','label':'Correo','validate':{'validationType':'email'}}",
            "{'type':'textfield','key':'phone','label':'Teléfono','validate':{'validationType':'phone'},'appearance':{'prefixAdorner':'+'}}");

    @Test
    void aNumberWithoutADecimalDigitsSettingAcceptsDecimals() {
        assertThat(errors(complete(FORM, "{'weight':12.5}"))).isEmpty();
        assertThat(FORM.field("weight").orElseThrow().properties()).containsEntry("unit", "kg");
    }

    @Test
    void aNumberWithAStepIsAMultipleOfIt() {
        assertThat(errors(complete(FORM, "{'lot':15}"))).isEmpty();
        assertThat(errors(complete(FORM, "{'lot':12}"))).containsExactly("lot pattern");
    }

    @Test
    void emailAndPhoneFormatsAreValidated() {
        assertThat(errors(complete(FORM, "{'mail':'ana@camara.co','phone':'+57 604 123 4567'}")))
                .isEmpty();
        assertThat(errors(complete(FORM, "{'mail':'ana','phone':'123'}")))
                .containsExactly("mail pattern", "phone pattern");
    }

    @Test
    void harmlessExtrasAreTolerated() {
        FormSchema form = FormSchema.read("forms/creation/Form_Review.form", """
                {"id":"Form_Review","type":"default","versionTag":"2","executionPlatform":"Camunda Platform",
                 "executionPlatformVersion":"7.19.0","components":[
                  {"type":"text","label":"Text view","text":"Hola"},
                  {"type":"spacer","height":60},
                  {"type":"group","id":"empty","components":[]},
                  {"type":"textfield","key":"shown","label":"Antes","disabled":true},
                  {"type":"textfield","key":"code","label":"","disabled":false,"conditional":{},
                   "validate":{"maxLength":"3","pattern":"^[a-z]+$"}},
                  {"type":"number","key":"share","label":"Parte","serializeToString":false,"validate":{"max":"0.5"}},
                  {"type":"button","action":"submit","key":"send","label":"Enviar"}]}
                """);

        assertThat(form.fields()).extracting(FormField::label).containsExactly("", "Antes", "code", "Parte");
        assertThat(form.fields()).extracting(FormField::readonly).containsExactly(false, true, false, false);
        assertThat(errors(complete(form, "{'code':'abc','share':0.5}"))).isEmpty();
        assertThat(errors(complete(form, "{'code':'abcd','share':0.6}"))).hasSize(2);
        assertThat(errors(complete(form, "{'code':'A'}"))).containsExactly("code pattern");
    }

    @Test
    void aCamunda8FormIsAcceptedIfItsComponentsAre() {
        String form = """
                {"id":"review","type":"default","executionPlatform":"Camunda Cloud","executionPlatformVersion":"8.6.0",
                 "schemaVersion":17,"components":[{"type":"textfield","key":"note","label":"Nota"}]}
                """;

        assertThat(FormSchema.read("forms/creation/review.form", form).fields()).hasSize(1);
        assertThatThrownBy(() -> FormSchema.read("forms/creation/review.form", form.replace("textfield", "iframe")))
                .hasMessageContaining("“iframe” is not supported");
    }
}
