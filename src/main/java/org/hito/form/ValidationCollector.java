package org.hito.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Collects the errors and document references found during validation. The number of errors is capped, because a malicious
 * client controls how many there are.
 */
final class ValidationCollector {
    private static final int MOST = 1000;
    private static final int LONGEST_PATH = 200;

    private final List<FieldError> errors = new ArrayList<>();
    private final List<FormValidationResult.NamedDocument> documents = new ArrayList<>();

    List<FieldError> errors() {
        return errors;
    }

    List<FormValidationResult.NamedDocument> documents() {
        return documents;
    }

    void documents(String at, String accept, JsonNode ids) {
        ids.forEach(id -> documents.add(new FormValidationResult.NamedDocument(at, accept, id.stringValue())));
    }

    void reject(String at, String code) {
        add(at, code, Map.of());
    }

    void reject(String at, String code, FormField field) {
        add(at, code, Map.of("kind", kind(field)));
    }

    void reject(String at, String code, FormField field, Object limit, Object actual) {
        add(at, code, Map.of("kind", kind(field), "limit", limit, "actual", actual));
    }

    void reject(String at, ValueCheck.Rejection rejection) {
        add(at, rejection.code(), rejection.args());
    }

    static String kind(FormField field) {
        return field.type().name().toLowerCase(Locale.ROOT);
    }

    private void add(String at, String code, Map<String, Object> args) {
        if (errors.size() < MOST) {
            errors.add(new FieldError(at.length() > LONGEST_PATH ? at.substring(0, LONGEST_PATH) : at, code, args));
        }
    }
}
