package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.hito.platform.sql.PageLimit;
import org.hito.request.StartRequest;
import org.hito.workflow.engine.StartableProcesses;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.CompleteTask;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: a team member submits a travel request, and the director approves it. */
@Component
@Profile("demo")
class DemoRequests implements DemoFeature {

    private static final String TYPE = "trip";

    record Sample(String initiative, LocalDate asked, ObjectNode request, LocalDate reviewed, ObjectNode review) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final StartableProcesses processes;
    private final Commands commands;
    private final MyTasks tasks;
    private final CompleteTask complete;

    DemoRequests(
            DemoTexts texts,
            DemoInitiatives initiatives,
            StartableProcesses processes,
            Commands commands,
            MyTasks tasks,
            CompleteTask complete) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.processes = processes;
        this.commands = commands;
        this.tasks = tasks;
        this.complete = complete;
    }

    /** Nothing if a folder of regional models has replaced the {@linkplain DemoRelease first release}. */
    @Override
    public List<Action> acts(LocalDate today) {
        if (processes.active().stream()
                .noneMatch(it -> it.key().equals(TYPE) && it.form().equals("ask-trip"))) {
            return List.of();
        }
        Sample sample = texts.read("request.json", today, Sample.class);
        return List.of(
                new Action("professional", sample.asked(), () -> ask(sample)),
                new Action("director", sample.reviewed(), () -> review(sample)));
    }

    private void ask(Sample sample) {
        String initiative = initiatives.named(sample.initiative()).toString();
        commands.run(StartRequest.class, Target.NONE, new StartRequest.NewRequest(TYPE, initiative, sample.request()));
    }

    private void review(Sample sample) {
        tasks.page(initiatives.named(sample.initiative()), MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                .filter(it -> it.form().equals("review-trip"))
                .forEach(it -> complete.execute(it.id(), sample.review()));
    }
}
