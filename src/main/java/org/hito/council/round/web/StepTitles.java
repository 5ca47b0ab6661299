package org.hito.council.round.web;

import java.util.List;
import java.util.stream.Collectors;
import org.hito.form.FormOption;

/** The titles of a milestone's steps, for the page of its vote. */
public record StepTitles(List<FormOption> steps) {

    /** Lists the named steps in the order of the phase. */
    public String of(List<String> named) {
        return steps.stream()
                .filter(it -> named.contains(it.value()))
                .map(FormOption::label)
                .collect(Collectors.joining(" · "));
    }
}
