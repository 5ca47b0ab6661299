package org.hito.workflow.task.form;

import java.util.List;
import java.util.Map;
import org.hito.form.FormOption;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The initial data and options of a form.
 *
 * @param data initial data, or null for none; read-only fields take their value from here
 * @param options options by {@code valuesKey}
 * @param currency the currency of amounts, if the form's subject determines it; otherwise null
 * @param hidden FEEL conditions that hide fields, by path, if the subject determines them
 * @param help help texts by field path, if the subject determines them
 */
public record FormPrefill(
        @Nullable ObjectNode data,
        Map<String, List<FormOption>> options,
        @Nullable String currency,
        Map<String, String> hidden,
        Map<String, String> help) {

    public static final FormPrefill NONE = new FormPrefill(null, Map.of());

    public FormPrefill(@Nullable ObjectNode data, Map<String, List<FormOption>> options) {
        this(data, options, null, Map.of(), Map.of());
    }

    public FormPrefill(@Nullable ObjectNode data, Map<String, List<FormOption>> options, Map<String, String> hidden) {
        this(data, options, null, hidden, Map.of());
    }

    public FormPrefill(@Nullable ObjectNode data, Map<String, List<FormOption>> options, @Nullable String currency) {
        this(data, options, currency, Map.of(), Map.of());
    }

    public static FormPrefill of(ObjectNode data) {
        return new FormPrefill(data, Map.of());
    }

    /** The same options, currency and hints with other initial data. */
    public FormPrefill withData(@Nullable ObjectNode other) {
        return new FormPrefill(other, options, currency, hidden, help);
    }
}
