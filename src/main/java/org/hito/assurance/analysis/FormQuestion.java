package org.hito.assurance.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.HideCondition;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A form question and the conditions under which it is shown.
 *
 * @param only for each condition on the question or an enclosing group, the answers that make it visible; an empty list if
 *     no single answer decides. Empty if the question is always shown.
 */
public record FormQuestion(FormField field, List<List<String>> only) {

    /** Lists the form's questions in order, skipping static text. */
    static List<FormQuestion> of(FormSchema form) {
        List<FormQuestion> questions = new ArrayList<>();
        gather(form, form.fields(), List.of(), questions);
        return questions;
    }

    private static void gather(
            FormSchema form, List<FormField> fields, List<List<String>> around, List<FormQuestion> into) {
        for (FormField field : fields) {
            List<List<String>> only = field.hide()
                    .map(it -> Stream.concat(around.stream(), Stream.of(answers(form, field, it)))
                            .distinct()
                            .toList())
                    .orElse(around);
            if (field.hasKey()) {
                into.add(new FormQuestion(field, only));
            }
            gather(form, field.children(), only, into);
        }
    }

    /** The labels of the answers to another question that make this one visible. */
    private static List<String> answers(FormSchema form, FormField field, HideCondition hide) {
        if (hide.reads().size() != 1) {
            return List.of();
        }
        String key = hide.reads().iterator().next();
        String level = field.path().substring(0, field.path().lastIndexOf('.') + 1);
        return form.field(level + key).stream()
                .filter(it -> it.type() == FieldType.RADIO || it.type() == FieldType.SELECT)
                .flatMap(it -> it.options().stream())
                .filter(it ->
                        !field.isHiddenBy(JsonNodeFactory.instance.objectNode().put(key, it.value())))
                .map(FormOption::label)
                .toList();
    }
}
