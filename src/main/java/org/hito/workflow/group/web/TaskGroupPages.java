package org.hito.workflow.group.web;

import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.workflow.assignment.TaskGroup;
import org.hito.workflow.group.ChangeTaskGroup;
import org.hito.workflow.group.CreateTaskGroup;
import org.hito.workflow.group.TaskGroupDirectory;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The pages that show the user groups to which the chamber can assign tasks. */
@Controller
class TaskGroupPages {

    private final TaskGroupDirectory directory;
    private final Commands commands;

    TaskGroupPages(TaskGroupDirectory directory, Commands commands) {
        this.directory = directory;
        this.commands = commands;
    }

    @GetMapping("/task-groups")
    String all(Model model) {
        model.addAttribute("groups", directory.all());
        model.addAttribute("mayCreate", commands.permits(CreateTaskGroup.class, None.NONE));
        return "workflow/task-groups";
    }

    @GetMapping("/task-groups/{id}")
    String one(@PathVariable String id, Model model) {
        TaskGroup group = directory.find(Target.NONE.with("id", id));
        model.addAttribute("group", directory.view(group));
        model.addAttribute("mayChange", commands.permits(ChangeTaskGroup.class, group));
        return "workflow/task-group";
    }
}
