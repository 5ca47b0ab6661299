package org.hito.creation.dossier;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormValue;

/** Summarises the answers of a step for a reader who has not unfolded it. */
final class StepSummary {

    private static final int MAX_LENGTH = 140;
    private static final int MAX_FACTS = 3;

    private StepSummary() {}

    /** The start of the first written answer, and then a line with the first figures and the sizes of the tables. */
    static List<String> of(List<FormValue> values) {
        List<FormValue> answers =
                FormValue.flatten(values).filter(it -> !it.empty()).toList();
        String lead = answers.stream()
                .filter(it -> it.kind() == FormValue.Kind.PROSE)
                .findFirst()
                .or(() -> answers.stream().filter(it -> !isFact(it)).findFirst())
                .map(StepSummary::line)
                .orElse("");
        String facts = answers.stream()
                .filter(StepSummary::isFact)
                .limit(MAX_FACTS)
                .map(StepSummary::line)
                .collect(Collectors.joining(" · "));
        return Stream.of(lead, facts).filter(it -> !it.isEmpty()).toList();
    }

    private static boolean isFact(FormValue value) {
        return value.kind() == FormValue.Kind.NUMBER || value.kind() == FormValue.Kind.TABLE;
    }

    private static String line(FormValue value) {
        if (value.kind() == FormValue.Kind.TABLE) {
            return value.label() + " (" + value.rows().size() + ")";
        }
        String text = value.line();
        if (text.length() > MAX_LENGTH) {
            int space = text.lastIndexOf(' ', MAX_LENGTH);
            text = text.substring(0, space > 0 ? space : MAX_LENGTH) + "…";
        }
        return value.label() + (value.label().endsWith("?") ? " " : ": ") + text;
    }
}
