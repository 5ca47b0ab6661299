package org.hito.council.comparison;

import java.util.List;
import org.hito.form.FormValue;
import org.hito.form.RenamedRows;
import org.jspecify.annotations.Nullable;

/**
 * A step that a remark names, with what changed in it between the returned submission and the next one.
 *
 * @param step the id of its form
 * @param changed null before the next submission, and if the user may not read the returned one
 * @param changes empty if nothing changed, or only the order of the answers
 */
public record NamedStep(String step, String title, @Nullable Boolean changed, List<ValueDifference> changes) {

    public static NamedStep notCompared(String step, String title) {
        return new NamedStep(step, title, null, List.of());
    }

    public static NamedStep compared(
            String step, String title, List<FormValue> before, List<FormValue> after, RenamedRows renamed) {
        return new NamedStep(
                step,
                title,
                !before.equals(after),
                labelled(after, RenamedRows.NONE).changesSince(labelled(before, renamed)));
    }

    private static LabelledValues labelled(List<FormValue> answers, RenamedRows renamed) {
        LabelledValues values = new LabelledValues();
        values.addAnswers("", answers, renamed);
        return values;
    }
}
