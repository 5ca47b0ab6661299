package org.hito.results.indicator;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.hito.form.FieldError;
import org.hito.workflow.task.Answers;

/** Targets lie after what they are compared with. */
public final class TargetDays {

    private TargetDays() {}

    /** What is wrong with the field {@code targets} of a form, if nothing can be reached by that day. */
    public static List<FieldError> after(LocalDate day, Answers answers) {
        List<Answers> targets = answers.rows("targets");
        return IntStream.range(0, targets.size())
                .filter(it ->
                        targets.get(it).day("by").filter(by -> !by.isAfter(day)).isPresent())
                .mapToObj(it -> FieldError.notBefore("targets[%d].by".formatted(it), day.plusDays(1)))
                .toList();
    }
}
