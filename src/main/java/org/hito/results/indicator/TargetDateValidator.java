package org.hito.results.indicator;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.hito.form.FieldError;
import org.hito.workflow.task.form.Answers;

/** Validates that targets are dated after a reference date, such as the baseline's. */
public final class TargetDateValidator {

    private TargetDateValidator() {}

    /** Returns an error for each row of the field {@code targets} that is not dated after the given day. */
    public static List<FieldError> after(LocalDate day, Answers answers) {
        List<Answers> targets = answers.rows("targets");
        return IntStream.range(0, targets.size())
                .filter(it ->
                        targets.get(it).day("by").filter(by -> !by.isAfter(day)).isPresent())
                .mapToObj(it -> FieldError.notBefore("targets[%d].by".formatted(it), day.plusDays(1)))
                .toList();
    }
}
