package org.hito.creation.step.process;

import java.util.List;
import java.util.Optional;
import org.hito.creation.step.ReceivedMoneyRule.Promised;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rows of money that came with an imported initiative. Their step replaces them, so it must start with them. */
@Component
record ImportedPledgeRows(FormEntries entries, PlausibilityWarnings warnings) {

    /** Empty once the step has been submitted. */
    Optional<ObjectNode> answers(TaskFacts task) {
        return entries.newest(task.initiativeId(), task.form())
                .filter(FormEntry::isImported)
                .map(it -> it.data().deepCopy());
    }

    /** A draft or a program may never have had these rows. */
    void askAboutRemoved(TaskFacts task, String list, String contributorKey, String purposeKey, List<Promised> rows) {
        for (JsonNode imported :
                answers(task).map(it -> it.withArray(list).values()).orElse(List.of())) {
            String contributor = imported.path(contributorKey).asString("");
            String purpose = imported.path(purposeKey).asString("");
            JsonNode amount = imported.path("amount");
            if (amount.isNumber()
                    && rows.stream()
                            .filter(it -> it.contributor().equals(contributor))
                            .noneMatch(it -> it.purpose().equals(purpose)
                                    || it.amount().compareTo(amount.decimalValue()) == 0)) {
                warnings.raise("IMPORTED_PLEDGE_REMOVED", contributor, purpose);
            }
        }
    }
}
