package org.hito.workflow.task.page;

import java.util.List;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;

/** Fills the model of a task's page with everything but its form. Each method returns the name of the template. */
@Component
public class TaskPageModel {

    private final TaskPage taskPage;
    private final LateInput lateInput;
    private final List<TaskPageSection> sections;

    TaskPageModel(TaskPage taskPage, LateInput lateInput, List<TaskPageSection> sections) {
        this.taskPage = taskPage;
        this.lateInput = lateInput;
        this.sections = sections;
    }

    public String show(TaskDetails task, Model model) {
        model.addAttribute("shown", task);
        sections.forEach(it -> it.addTo(model, task.task()));
        return "workflow/task";
    }

    /** Also shows the user's input, which the task no longer takes. */
    public String late(TaskDetails task, MultiValueMap<String, String> typed, Model model) {
        model.addAttribute("late", lateInput.of(task.task().id(), typed));
        return show(task, model);
    }

    /** The same for a task that has not been loaded. */
    public String late(String task, MultiValueMap<String, String> typed, Model model) {
        return late(taskPage.show(task), typed, model);
    }
}
