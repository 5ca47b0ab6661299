package org.hito.workflow.step;

import java.util.Set;
import java.util.UUID;
import org.hito.workflow.task.step.PlannedTask;

/**
 * A user task of a model, or of a chamber's own process that the model calls.
 *
 * @param required whether a first round cannot reach the model's end without it
 * @param personal whether it is a review, or each member of a group answers it
 * @param after the forms of the steps that lead to it without a loop
 */
public record ModelStep(
        String process,
        String definition,
        String element,
        String form,
        boolean required,
        boolean personal,
        Set<String> after) {

    public PlannedTask in(UUID initiative, String partOf) {
        return new PlannedTask(initiative, partOf, process, definition, element, form);
    }
}
