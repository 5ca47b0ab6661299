package org.hito.workflow.teamwork.web;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.audit.record.RecordLookup;
import org.hito.command.BulkCommands;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Selection;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.list.InitiativeChoices;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.list.SqlSource;
import org.hito.workflow.teamwork.AddTodo;
import org.hito.workflow.teamwork.CompleteTodo;
import org.hito.workflow.teamwork.ReopenTodo;
import org.hito.workflow.teamwork.Todo;
import org.hito.workflow.teamwork.Todos;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Shows to-dos. */
@Controller
class TodoPages {

    private final Todos todos;
    private final InitiativeAccess access;
    private final InitiativeChoices choices;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final BulkCommands bulk;
    private final Lists lists;
    private final CommunityCalendar calendar;
    private final RecordLookup records;

    TodoPages(
            Todos todos,
            InitiativeAccess access,
            InitiativeChoices choices,
            InitiativeFrames frames,
            Commands commands,
            BulkCommands bulk,
            Lists lists,
            CommunityCalendar calendar,
            RecordLookup records) {
        this.todos = todos;
        this.access = access;
        this.choices = choices;
        this.frames = frames;
        this.commands = commands;
        this.bulk = bulk;
        this.lists = lists;
        this.calendar = calendar;
        this.records = records;
    }

    /** Lists the to-dos that the user created, and asks for the initiative of a new one. */
    @GetMapping("/todos")
    String created(@RequestParam(required = false) @Nullable String called, Model model) {
        model.addAttribute(
                "choice",
                choices.of(
                        InitiativeAccess.SEEN + " AND NOT :audit AND i.status NOT IN ('ON_HOLD', 'CLOSED')",
                        access::bindWithoutSeats,
                        null,
                        called));
        list(todos.createdByMe(), true)
                .action("todo.complete", "/todos/complete")
                .editable(it -> it.step() == null ? it.path() + "/edit" : null)
                .writable(true)
                .addTo(model);
        return "workflow/todos-created";
    }

    @GetMapping("/initiatives/{id}/todos")
    String ofInitiative(@PathVariable String id, @RequestParam(defaultValue = "false") boolean done, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        RecordList<Todo> list = list(todos.of(initiative.id(), done), false);
        model.addAttribute("done", done);
        model.addAttribute("initiative", frames.of(initiative));
        boolean mayAdd = commands.permits(AddTodo.class, initiative);
        model.addAttribute("mayAdd", mayAdd);
        Predicate<Todo> changeable = todos.changeableIn(initiative.id());
        list.records("todo", initiative.id(), Todo::id)
                .editable(it -> !done && it.step() == null && changeable.test(it) ? it.path() + "/edit" : null)
                .action(done ? "todo.reopen" : "todo.complete", done ? "/todos/reopen" : "/todos/complete")
                .writable(mayAdd)
                .addTo(model);
        return "workflow/todos";
    }

    private RecordList<Todo> list(SqlSource<Todo> source, boolean acrossInitiatives) {
        LocalDate today = calendar.today();
        RecordList<Todo> list = lists.of("todos", source);
        list.text("title", Todo::title).sql("title").searched().link(Todo::path).drawnBy("workflow/todo :: recurrence");
        Column<Todo> initiative = list.text("initiative", Todo::initiativeName).sql("initiative_name");
        if (!acrossInitiatives) {
            initiative.exportOnly();
        }
        list.text("owner", Todo::assigneeName).sql("assignee_name").searched();
        list.date("due", Todo::due)
                .sql("due")
                .filter()
                .lateIf(it -> !it.done() && it.due().isBefore(today));
        list.text("description", Todo::details).sql("details").searched().exportOnly();
        return list.ids(Todo::id).empty("todo.none");
    }

    @PostMapping("/todos/complete")
    @NotACommand(value = NotACommand.Reason.BULK, api = "POST /api/todos/{id}/complete")
    String complete(Selection selection, RedirectAttributes flash) {
        return bulk.run(CompleteTodo.class, selection).send(flash);
    }

    @PostMapping("/todos/reopen")
    @NotACommand(value = NotACommand.Reason.BULK, api = "POST /api/todos/{id}/reopen")
    String reopen(Selection selection, RedirectAttributes flash) {
        return bulk.run(ReopenTodo.class, selection).send(flash);
    }

    @GetMapping("/todos/{id}")
    String todo(@PathVariable String id, Model model) {
        Todo todo = todos.get(id);
        model.addAttribute("todo", todo);
        UUID firm = todo.organisation();
        model.addAttribute(
                "firmName", firm == null ? null : records.titles(List.of(firm)).get(firm));
        model.addAttribute("may", commands.may(todo));
        return "workflow/todo";
    }
}
