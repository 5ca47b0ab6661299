package org.hito.creation.dossier;

import java.util.List;
import java.util.function.UnaryOperator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Renames the organisations in a form's answers, in the fields marked as holding an organisation. */
final class NamedOrganisations {

    private NamedOrganisations() {}

    /** Returns a copy of the answers with the names replaced. */
    static ObjectNode renamed(FormSchema schema, ObjectNode data, UnaryOperator<String> called) {
        ObjectNode copy = data.deepCopy();
        rename(schema.fields(), copy, called);
        return copy;
    }

    private static void rename(List<FormField> fields, JsonNode data, UnaryOperator<String> called) {
        for (FormField field : fields) {
            JsonNode value = field.hasKey() ? data.path(field.key()) : data;
            if (value.isArray()) {
                value.forEach(row -> rename(field.children(), row, called));
            } else if (!field.children().isEmpty()) {
                rename(field.children(), value, called);
            } else if (field.holdsOrganisation()
                    && data instanceof ObjectNode answers
                    && !value.asString("").isBlank()) {
                answers.put(field.key(), called.apply(value.asString()));
            }
        }
    }
}
