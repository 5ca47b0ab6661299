package org.hito.workflow.teamwork.web;

import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeChoices;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.web.ListExport;
import org.hito.workflow.teamwork.AddTodo;
import org.hito.workflow.teamwork.Todo;
import org.hito.workflow.teamwork.Todos;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows to-dos. */
@Controller
class TodoPages {

    private final Todos todos;
    private final InitiativeAccess access;
    private final InitiativeChoices choices;
    private final InitiativeFrames frames;
    private final Commands commands;

    TodoPages(
            Todos todos,
            InitiativeAccess access,
            InitiativeChoices choices,
            InitiativeFrames frames,
            Commands commands) {
        this.todos = todos;
        this.access = access;
        this.choices = choices;
        this.frames = frames;
        this.commands = commands;
    }

    /** Lists the to-dos that the user created, and asks for the initiative of a new one. */
    @GetMapping("/todos")
    String created(
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        model.addAttribute(
                "choice",
                choices.of(
                        InitiativeAccess.SEEN + " AND NOT :audit AND i.status NOT IN ('ON_HOLD', 'CLOSED')",
                        access::bindAtWork,
                        null,
                        called));
        model.addAttribute("todos", todos.createdByMe(after, PageLimit.DEFAULT));
        columns(ListExport.offer(model, "todos", next -> todos.createdByMe(next, PageLimit.MAX)));
        return "inbox/todos-created";
    }

    @GetMapping("/initiatives/{id}/todos")
    String ofInitiative(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean done,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("todos", todos.of(initiative.id(), done, after, PageLimit.DEFAULT));
        model.addAttribute("done", done);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("mayAdd", commands.permits(AddTodo.class, initiative));
        columns(ListExport.offer(model, "todos", next -> todos.of(initiative.id(), done, next, PageLimit.MAX)));
        return "inbox/todos";
    }

    private static void columns(ListExport<Todo> export) {
        export.column("title", Todo::title)
                .column("initiative", Todo::initiativeName)
                .column("owner", Todo::assigneeName)
                .column("due", Todo::due)
                .column("description", Todo::details);
    }

    @GetMapping("/todos/{id}")
    String todo(@PathVariable String id, Model model) {
        Todo todo = todos.get(id);
        model.addAttribute("todo", todo);
        model.addAttribute("may", commands.may(todo));
        return "inbox/todo";
    }
}
