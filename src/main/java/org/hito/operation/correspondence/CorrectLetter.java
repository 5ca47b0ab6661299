package org.hito.operation.correspondence;

import java.util.List;
import org.hito.audit.ChangeLog;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Corrects a letter, adds its files later, or annuls it. */
@CommandRoute(
        name = "correct-letter",
        summary = "Correct or annul a filed letter",
        page = "/letters/{id}/correct",
        notice = "letters.corrected")
@CommandForm(title = "letters.correct")
public class CorrectLetter implements FormCommand<FiledLetter, FiledLetter>, Edit<FiledLetter> {

    private final LetterRegister register;
    private final TeamAccess team;
    private final JsonMapper json;
    private final Trail trail;

    CorrectLetter(LetterRegister register, TeamAccess team, JsonMapper json, Trail trail) {
        this.register = register;
        this.team = team;
        this.json = json;
        this.trail = trail;
    }

    @Override
    public Permission permission(FiledLetter letter) {
        return team.memberPermission(letter.initiative());
    }

    @Override
    public ChangeLog changes(FiledLetter letter) {
        return ChangeLog.ofInitiative(letter.initiative(), LetterRecords.CORRECTED, LetterRecords.ANNULLED)
                .about(letter.id());
    }

    @Override
    public FormPrefill prefill(FiledLetter letter) {
        ObjectNode stored = json.valueToTree(letter);
        return FormPrefill.of(stored.remove(List.of("id", "initiative")));
    }

    @Override
    public FiledLetter execute(FiledLetter before, FormInput input) {
        FiledLetter letter = register.save(before.id(), before.initiative(), input);
        String event = letter.annulled() && !before.annulled() ? LetterRecords.ANNULLED : LetterRecords.CORRECTED;
        trail.record(LetterRecords.TYPE.entry(event, letter));
        return letter;
    }
}
