package org.hito.project.register.process;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Extracts a form's single-value answers (checkboxes, ratings and facts) as a map. */
public final class CriteriaAnswers {

    private CriteriaAnswers() {}

    /** @param apart the fields to leave out, because they are not such answers */
    public static Map<String, String> of(Record form, String... apart) {
        Map<String, String> answers = new HashMap<>();
        for (RecordComponent part : form.getClass().getRecordComponents()) {
            if (!List.of(apart).contains(part.getName())) {
                answers.put(part.getName(), String.valueOf(value(form, part)));
            }
        }
        return answers;
    }

    private static Object value(Record form, RecordComponent part) {
        try {
            return part.getAccessor().invoke(form);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
