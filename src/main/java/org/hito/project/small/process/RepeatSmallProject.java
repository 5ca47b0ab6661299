package org.hito.project.small.process;

import org.hito.command.CommandRoute;
import org.hito.project.proposal.RepetitionCommand;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.task.command.CommandForm;
import org.springframework.http.HttpStatus;

/** Proposes a small project, starting from an earlier project of any size. */
@CommandRoute(
        name = ProjectModels.SMALL_PROPOSAL,
        summary = "Propose a small project that repeats this one",
        page = "/projects/{id}/small-repetition",
        status = HttpStatus.CREATED)
@CommandForm(title = "project.repeat", lead = "project.repeat.lead", button = "project.propose.do")
public class RepeatSmallProject extends RepetitionCommand {

    RepeatSmallProject(ProposeSmallProject proposal) {
        super(proposal);
    }
}
