package org.hito.workflow.teamwork.web;

import java.util.UUID;
import org.hito.platform.AsOfTime;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.page.TaskPageSection;
import org.hito.workflow.teamwork.TeamComments;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the team's latest comments to the page of a task. A page of a past date shows none. */
@Component
class TaskCommentsSection implements TaskPageSection {

    private final TeamComments comments;

    TaskCommentsSection(TeamComments comments) {
        this.comments = comments;
    }

    @Override
    public void addTo(Model model, MyTasks.TaskView task) {
        MyTasks.Named initiative = task.initiative();
        if (initiative != null && AsOfTime.read() == null) {
            model.addAttribute("conversation", comments.latest("tasks", UUID.fromString(task.id()), initiative.id()));
        }
    }
}
