package org.hito.creation.step.process;

import java.util.Optional;
import org.hito.finance.contribution.FormContributions;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormSubmission;
import org.springframework.stereotype.Component;

/** Reads the answers that a step has until a rework or a correction replaces them. */
@Component
record StoredAnswers(FormEntries entries, FormSubmission submission) {

    /** A correction repeats the task of the stored answers. After a rework or an import, the earlier rows held until today. */
    FormContributions.Effect effectOnPledges(TaskFacts task) {
        return entries.newestSubmitted(task.businessKey(), task.form())
                        .filter(it -> it.task().equals(task.id()))
                        .isPresent()
                ? FormContributions.Effect.CORRECTION
                : FormContributions.Effect.AMENDMENT;
    }

    /** Those of the handler's form, in the task's initiative. */
    <F> Optional<F> of(TaskFacts task, FormHandler<F> handler) {
        return entries.newestSubmitted(task.businessKey(), handler.formId())
                .map(it -> submission.read(it.data(), handler.type()));
    }
}
