package org.hito.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.hito.organisation.contact.RecordContact;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.teamwork.AddComment;
import org.hito.workflow.teamwork.AddTodo;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: the team records contacts, visits and calls, and discusses a monthly to-do. */
@Component
@Profile("demo")
class DemoTeamwork implements DemoFeature {

    private static final String PROFESSIONAL = "professional";

    record Sample(
            String initiative, List<Visit> visits, LocalDate assignedOn, ObjectNode todo, List<Comment> comments) {}

    record Visit(
            String firm,
            LocalDate day,
            ObjectNode data,
            @Nullable ObjectNode contact) {}

    record Comment(String by, LocalDate day, String text, List<String> mentions) {}

    private final DemoTexts texts;
    private final DemoActionRunner runner;
    private final DemoInitiatives initiatives;
    private final ParticipantRegister register;
    private final FormCommands forms;
    private final Commands commands;

    DemoTeamwork(
            DemoTexts texts,
            DemoActionRunner runner,
            DemoInitiatives initiatives,
            ParticipantRegister register,
            FormCommands forms,
            Commands commands) {
        this.texts = texts;
        this.runner = runner;
        this.initiatives = initiatives;
        this.register = register;
        this.forms = forms;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("teamwork.json", today, Sample.class);
        AtomicReference<UUID> todo = new AtomicReference<>();
        List<Action> all = new ArrayList<>();
        sample.visits().forEach(it -> all.add(new Action(PROFESSIONAL, it.day(), () -> record(sample, it))));
        all.add(new Action("director", sample.assignedOn(), () -> todo.set(assign(sample))));
        sample.comments()
                .forEach(it -> all.add(new Action(it.by(), it.day(), () -> comment(Target.of(todo.get()), it))));
        return all;
    }

    private void record(Sample sample, Visit visit) {
        UUID initiative = initiatives.named(sample.initiative());
        UUID firm = register.resolve(initiative, visit.firm()).orElseThrow();
        forms.submit(
                "record-interaction",
                initiative,
                visit.data().put("firm", firm.toString()).put("day", visit.day().toString()));
        if (visit.contact() != null) {
            forms.submit(RecordContact.class, firm, visit.contact());
        }
    }

    private UUID assign(Sample sample) {
        ObjectNode data = sample.todo().put("assignee", runner.id(PROFESSIONAL).toString());
        return forms.submit(AddTodo.class, initiatives.named(sample.initiative()), data)
                .id();
    }

    private void comment(Target todo, Comment comment) {
        commands.run(
                AddComment.class,
                todo.with("kind", "todos"),
                new AddComment.TeamCommentInput(comment.text(), comment.mentions(), null));
    }
}
