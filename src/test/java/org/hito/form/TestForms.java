package org.hito.form;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.springframework.context.support.ResourceBundleMessageSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Builds forms and data for tests from minimal JSON. */
public final class TestForms {
    static final JsonMapper JSON = JsonMapper.shared();
    static final Locale SPANISH = Locale.forLanguageTag("es");

    private TestForms() {}

    /** Builds a form from these components. Single quotes are replaced by double quotes. */
    public static FormSchema form(String... components) {
        return FormSchema.read("forms/creation/sample.form", formJson(components));
    }

    static String formJson(String... components) {
        return quoted("{'id':'sample','title':'Muestra','type':'default','executionPlatform':'Camunda Platform',"
                + "'executionPlatformVersion':'7.24.0','components':[" + String.join(",", components) + "]}");
    }

    static FormSchema showcase() {
        try (var stream = TestForms.class.getResourceAsStream("/form/showcase.form")) {
            return FormSchema.read(
                    "forms/creation/showcase.form", new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static ObjectNode json(String text) {
        return (ObjectNode) JSON.readTree(quoted(text));
    }

    static FormValidationResult complete(FormSchema schema, String sent) {
        return FormDataValidator.check(schema, json(sent), json("{}"), FormDataValidator.Mode.COMPLETE);
    }

    static FormValidationResult complete(FormSchema schema, String sent, String initial) {
        return FormDataValidator.check(schema, json(sent), json(initial), FormDataValidator.Mode.COMPLETE);
    }

    static FormValidationResult draft(FormSchema schema, String sent) {
        return FormDataValidator.check(schema, json(sent), json("{}"), FormDataValidator.Mode.DRAFT);
    }

    /** Errors as {@code field code}, in the order found. */
    static List<String> errors(FormValidationResult outcome) {
        return outcome.errors().stream()
                .map(error -> error.field() + " " + error.code())
                .toList();
    }

    static ResourceBundleMessageSource messages() {
        ResourceBundleMessageSource messages = new ResourceBundleMessageSource();
        messages.setBasename("i18n/form");
        messages.setDefaultEncoding("UTF-8");
        messages.setFallbackToSystemLocale(false);
        return messages;
    }

    private static String quoted(String text) {
        return text.replace('\'', '"');
    }
}
