package org.hito.operation.correspondence;

import org.hito.command.CommandRoute;
import org.hito.operation.OperationAuditEvents;
import org.hito.register.EditRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces or annuls a filed letter without asking for a reason. This route remains for compatibility; pages link to the
 * generic correction commands instead.
 */
@CommandRoute(
        name = "correct-letter",
        summary = "Correct or annul a filed letter",
        page = "/letters/{id}/correct",
        notice = "letters.corrected")
@CommandForm(title = "letters.correct")
class CorrectLetter extends EditRecord<FiledLetter> {

    private final LetterNumbers numbers;

    CorrectLetter(Register<FiledLetter> letters, LetterNumbers numbers) {
        super(letters, OperationAuditEvents.LETTER_CORRECTED, OperationAuditEvents.LETTER_ANNULLED);
        this.numbers = numbers;
    }

    @Override
    protected void complete(ObjectNode columns, FiledLetter before) {
        if (!columns.hasNonNull("number")) {
            columns.put("number", numbers.next(before.initiative(), columns));
        }
    }

    @Override
    protected String event(FiledLetter before, ObjectNode columns) {
        return columns.path("annulled").asBoolean(false) && !before.annulled()
                ? OperationAuditEvents.LETTER_ANNULLED
                : OperationAuditEvents.LETTER_CORRECTED;
    }
}
