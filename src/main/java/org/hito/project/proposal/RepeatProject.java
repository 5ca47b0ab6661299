package org.hito.project.proposal;

import org.hito.command.CommandRoute;
import org.hito.workflow.task.command.CommandForm;
import org.springframework.http.HttpStatus;

/** Proposes a project on the full path, starting from an earlier one. */
@CommandRoute(
        name = "propose-project",
        summary = "Propose a project that repeats this one",
        page = "/projects/{id}/repetition",
        may = "repeat",
        status = HttpStatus.CREATED)
@CommandForm(title = "project.repeat", lead = "project.repeat.lead", button = "project.propose.do")
public class RepeatProject extends RepetitionCommand {

    RepeatProject(ProposeProjectStart proposal) {
        super(proposal);
    }
}
