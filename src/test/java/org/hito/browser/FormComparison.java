package org.hito.browser;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.draft.Draft;
import org.springframework.beans.BeanUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects the differences between forms as their pages show them and as the API returns them. */
final class FormComparison {

    private final Set<String> compared = new TreeSet<>();
    private final List<String> differences = new ArrayList<>();

    /** @param api the schema and the data */
    void compare(PlainForm page, JsonNode api) {
        // A served schema has run-time properties that a form's file may not have.
        FormSchema schema = BeanUtils.instantiateClass(
                BeanUtils.getResolvableConstructor(FormSchema.class), "", api.path("schema"));
        ObjectNode data = api.path("data").asObject();
        ObjectNode shown = HtmlFormDecoder.decode(schema, page.parameters(), data);
        for (String key : Draft.of(schema, data, shown).changedKeys()) {
            differ(schema.id(), key, shown.path(key), data.path(key));
        }
        for (FormField field : inputs(schema.fields()).toList()) {
            String name = field.path().replaceFirst("\\.", "[0].");
            List<String> offered =
                    field.options().stream().map(FormOption::value).toList();
            if (page.has(name)
                    && field.type().isChoice()
                    && !Set.copyOf(offered).equals(page.options(name))) {
                differ(schema.id(), "the options of " + name, page.options(name), offered);
            }
        }
        compared.add(schema.id());
    }

    /** For a page that has fields of its own instead of the form's. */
    void compare(String form, Object onPage, Object inApi) {
        if (!onPage.equals(inApi)) {
            differ(form, "the answers", onPage, inApi);
        }
        compared.add(form);
    }

    Set<String> compared() {
        return compared;
    }

    List<String> differences() {
        return differences;
    }

    private static Stream<FormField> inputs(List<FormField> fields) {
        return fields.stream()
                .filter(it -> !it.readonly())
                .flatMap(it -> it.type().isContainer() ? inputs(it.children()) : Stream.of(it));
    }

    private void differ(String form, String what, Object onPage, Object inApi) {
        differences.add("%s, %s: %s on the page, %s in the API".formatted(form, what, onPage, inApi));
    }
}
