package org.hito.operation.correspondence;

import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;

/** A team member, usually the secretary, files a letter. */
@CommandRoute(
        name = "file-letter",
        summary = "File an incoming or outgoing letter",
        page = "/initiatives/{id}/letters/new",
        api = "POST /api/initiatives/{id}/letters",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/letters",
        notice = "letters.filed")
@CommandForm(title = "letters.file")
public class FileLetter implements FormCommand<Initiative, FiledLetter> {

    private final LetterRegister register;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final Trail trail;

    FileLetter(LetterRegister register, TeamAccess team, CommunityCalendar calendar, Trail trail) {
        this.register = register;
        this.team = team;
        this.calendar = calendar;
        this.trail = trail;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.memberPermission(initiative.id());
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString()));
    }

    @Override
    public FiledLetter execute(Initiative initiative, FormInput input) {
        FiledLetter letter = register.save(UUID.randomUUID(), initiative.id(), input);
        trail.record(LetterRecords.TYPE.entry(LetterRecords.FILED, letter));
        return letter;
    }

    @Override
    public Redirect redirect(Initiative initiative, FiledLetter letter, Redirect standard) {
        return standard.to("/letters/" + letter.id());
    }
}
