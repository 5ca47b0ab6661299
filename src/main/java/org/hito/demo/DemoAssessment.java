package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import org.hito.assessment.answer.AddGapTodo;
import org.hito.assessment.questionnaire.Questionnaires;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Demo data: loads a fictional funder's questionnaire for assessing initiatives, and adds a to-do for one unmet item. */
@Component
@Profile("demo")
class DemoAssessment implements DemoFeature {

    private final Questionnaires questionnaires;
    private final Commands commands;
    private final DemoInitiatives initiatives;
    private final DemoActionRunner runner;

    DemoAssessment(
            Questionnaires questionnaires, Commands commands, DemoInitiatives initiatives, DemoActionRunner runner) {
        this.questionnaires = questionnaires;
        this.commands = commands;
        this.initiatives = initiatives;
        this.runner = runner;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        return List.of(
                new Action(
                        "admin",
                        today.minusDays(200),
                        () -> questionnaires.load(new ClassPathResource("questionnaires/example.yaml"))),
                new Action("director", today.minusDays(6), this::assignGap));
    }

    private void assignGap() {
        Target item = Target.of(initiatives.named("Energía Eléctrica"))
                .with("scheme", "fondo-regional")
                .with("item", "empresas");
        commands.run(
                AddGapTodo.class,
                item,
                new AddGapTodo.GapTodoInput(runner.id("professional").toString(), null));
    }
}
