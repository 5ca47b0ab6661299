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
 * A question of a form, and when it is asked.
 *
 * @param only for each condition of it and of what it stands in, the answers after one of which it is asked; none where no single answer
 *     decides. Empty if it is always asked.
 */
public record AskedQuestion(FormField field, List<List<String>> only) {

    /** All of a form, in its order; texts ask nothing. */
    static List<AskedQuestion> of(FormSchema form) {
        List<AskedQuestion> questions = new ArrayList<>();
        gather(form, form.fields(), List.of(), questions);
        return questions;
    }

    private static void gather(
            FormSchema form, List<FormField> fields, List<List<String>> around, List<AskedQuestion> into) {
        for (FormField field : fields) {
            List<List<String>> only = field.hide()
                    .map(it -> Stream.concat(around.stream(), Stream.of(answers(form, field, it)))
                            .distinct()
                            .toList())
                    .orElse(around);
            if (field.hasKey()) {
                into.add(new AskedQuestion(field, only));
            }
            gather(form, field.children(), only, into);
        }
    }

    /** Labels of the answers to another question with which this one is asked. */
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
