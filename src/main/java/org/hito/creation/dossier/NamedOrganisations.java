package org.hito.creation.dossier;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds or renames the organisations in a form's answers, in the fields marked as holding an organisation. */
public final class NamedOrganisations {

    private static final String KIND = "holds";
    private static final String ORGANISATION = "organisation";

    private final Map<String, String> found = new LinkedHashMap<>();
    private final UnaryOperator<String> called;

    private NamedOrganisations(UnaryOperator<String> called) {
        this.called = called;
    }

    /** Returns their names by field path, in which a row has its id or else its index. */
    public static Map<String, String> in(FormSchema schema, ObjectNode data) {
        NamedOrganisations names = new NamedOrganisations(it -> it);
        names.visit(schema.fields(), data, "");
        return names.found;
    }

    /** Returns a copy of the answers with the names replaced. */
    static ObjectNode renamed(FormSchema schema, ObjectNode data, UnaryOperator<String> called) {
        ObjectNode copy = data.deepCopy();
        new NamedOrganisations(called).visit(schema.fields(), copy, "");
        return copy;
    }

    private void visit(List<FormField> fields, JsonNode data, String above) {
        for (FormField field : fields) {
            JsonNode value = field.hasKey() ? data.path(field.key()) : data;
            String place = above + "." + field.key();
            if (value.isArray()) {
                for (int i = 0; i < value.size(); i++) {
                    String id = RowIds.of(value.get(i));
                    visit(field.children(), value.get(i), place + (id.isEmpty() ? String.valueOf(i) : id));
                }
            } else if (!field.children().isEmpty()) {
                visit(field.children(), value, place);
            } else if (ORGANISATION.equals(field.properties().get(KIND))
                    && data instanceof ObjectNode answers
                    && !value.asString("").isBlank()) {
                found.put(place, value.asString());
                answers.put(field.key(), called.apply(value.asString()));
            }
        }
    }
}
