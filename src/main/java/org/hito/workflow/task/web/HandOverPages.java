package org.hito.workflow.task.web;

import jakarta.servlet.http.HttpServletResponse;
import org.hito.command.NotACommand;
import org.hito.form.FormInvalid;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.routing.HandOverTask;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page on which a person chooses the colleague who gets a task. */
@Controller
class HandOverPages {

    private final MyTasks tasks;
    private final HandOverTask handOver;

    HandOverPages(MyTasks tasks, HandOverTask handOver) {
        this.tasks = tasks;
        this.handOver = handOver;
    }

    @GetMapping("/tasks/{id}/hand-over")
    String form(@PathVariable String id, Model model) {
        model.addAttribute("colleagues", handOver.colleagues(id));
        model.addAttribute("task", tasks.view(id));
        return "workflow/hand-over";
    }

    @PostMapping("/tasks/{id}/hand-over")
    @NotACommand(NotACommand.Reason.TASK)
    String submit(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String person,
            Model model,
            HttpServletResponse response,
            RedirectAttributes flash) {
        try {
            handOver.execute(id, person);
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("invalid", true);
            return form(id, model);
        }
        flash.addFlashAttribute("notice", "hand-over.done");
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:/inbox";
    }
}
