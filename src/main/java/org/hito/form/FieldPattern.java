package org.hito.form;

import com.google.re2j.Pattern;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A field's regular expression, with an example that matches it. Uses RE2, which runs in linear time. */
public record FieldPattern(String expression, String example) {
    private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

    /** Whether the expression matches anywhere in the text, as in Camunda Forms. The form's author must add any anchors. */
    public boolean accepts(String text) {
        return COMPILED.computeIfAbsent(expression, Pattern::compile)
                .matcher(text)
                .find();
    }
}
