package org.hito.publication.document;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.typed.TypedText;
import org.hito.workflow.engine.ShippedModels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Copies the {@link AllowedAnswers} of a step, so that the chapters never hold any other answer. */
final class AnswerFilter {

    private static final Map<AllowedAnswers, FormSchema> SHIPPED = shippedForms();

    private AnswerFilter() {}

    /**
     * Answers to earlier versions of a form get today's keys and units.
     *
     * @param filledIn the version that was answered. If a chamber made a question ask for a name there, it is left out
     */
    static ObjectNode allowed(AllowedAnswers form, FormSchema filledIn, ObjectNode answers) {
        Predicate<String> allowed = path -> form.paths().contains(path)
                && filledIn.field(path).filter(AnswerFilter::identifies).isEmpty();
        return copy(FormDataValidator.carriedOver(shipped(form), answers), "", allowed);
    }

    static FormSchema shipped(AllowedAnswers form) {
        return Objects.requireNonNull(SHIPPED.get(form));
    }

    /** Whether the field holds a file, a person, an organisation or their contact data. */
    static boolean identifies(FormField field) {
        return field.type() == FieldType.FILES || field.properties().containsKey(TypedText.PROPERTY);
    }

    private static ObjectNode copy(JsonNode answers, String prefix, Predicate<String> allowed) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        answers.properties().forEach(answer -> {
            String path = prefix + answer.getKey();
            JsonNode value = answer.getValue();
            if (value.isArray() && value.valueStream().anyMatch(JsonNode::isObject)) {
                value.valueStream()
                        .map(row -> copy(row, path + ".", allowed))
                        .filter(row -> !row.isEmpty())
                        .forEach(row -> copy.withArrayProperty(answer.getKey()).add(row));
            } else if (!value.isObject() && allowed.test(path)) {
                copy.set(answer.getKey(), value);
            }
        });
        return copy;
    }

    private static Map<AllowedAnswers, FormSchema> shippedForms() {
        Map<String, byte[]> files = ShippedModels.files();
        Map<AllowedAnswers, FormSchema> forms = new EnumMap<>(AllowedAnswers.class);
        for (AllowedAnswers form : AllowedAnswers.values()) {
            String file = "forms/creation/" + form.form() + ".form";
            byte[] content = Objects.requireNonNull(files.get(file), file);
            forms.put(form, FormSchema.read(file, new String(content, StandardCharsets.UTF_8)));
        }
        return forms;
    }
}
