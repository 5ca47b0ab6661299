package org.hito.workflow.task.page;

import org.hito.workflow.task.MyTasks.TaskView;
import org.springframework.ui.Model;

/** A part of a task's page that another package supplies, such as the team's comments. */
public interface TaskPageSection {

    /** The page has checked that the user sees the task. */
    void addTo(Model model, TaskView task);
}
