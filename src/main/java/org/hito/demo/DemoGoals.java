package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.hito.operation.goal.AddGoal;
import org.hito.operation.goal.Goal;
import org.hito.operation.goal.GoalSubject;
import org.hito.operation.goal.GoalSubjects;
import org.hito.operation.goal.Goals;
import org.hito.operation.goal.LinkGoals;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: creates regional goals, and links part of one initiative's work to them. */
@Component
@Profile("demo")
class DemoGoals implements DemoFeature {

    record Sample(String initiative, LocalDate added, LocalDate linked, List<SampleGoal> goals) {}

    /** @param work how the titles of its actions, projects and indicators begin */
    record SampleGoal(ObjectNode data, List<String> work) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final Goals goals;
    private final GoalSubjects subjects;
    private final FormCommands commands;

    DemoGoals(DemoTexts texts, DemoInitiatives initiatives, Goals goals, GoalSubjects subjects, FormCommands commands) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.goals = goals;
        this.subjects = subjects;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("goals.json", today, Sample.class);
        return List.of(
                new Action(
                        "secretary",
                        sample.added(),
                        () -> sample.goals().forEach(it -> commands.submit(AddGoal.class, Target.NONE, it.data()))),
                new Action("professional", sample.linked(), () -> link(sample)));
    }

    private void link(Sample sample) {
        Map<String, String> ids = goals.all().stream()
                .collect(Collectors.toMap(Goal::code, it -> it.id().toString()));
        for (GoalSubject subject : subjects.in(initiatives.named(sample.initiative()))) {
            ObjectNode data = JsonNodeFactory.instance.objectNode();
            ArrayNode chosen = data.putArray("goals");
            sample.goals().stream()
                    .filter(it -> it.work().stream().anyMatch(subject.title()::startsWith))
                    .forEach(it -> chosen.add(ids.get(it.data().path("code").asString())));
            if (!chosen.isEmpty()) {
                commands.submit(LinkGoals.class, subject.id(), data);
            }
        }
    }
}
