package org.hito.project.register.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.platform.sql.RecordField;

/** Extracts a form's single-value answers (checkboxes, ratings and facts) as a map. */
public final class CriteriaAnswers {

    private CriteriaAnswers() {}

    /** @param apart the fields to leave out, because they are not such answers */
    public static Map<String, String> of(Record form, String... apart) {
        Map<String, String> answers = new HashMap<>();
        for (RecordField field : RecordField.of(form.getClass())) {
            if (!List.of(apart).contains(field.name())) {
                answers.put(field.name(), String.valueOf(field.value(form)));
            }
        }
        return answers;
    }
}
