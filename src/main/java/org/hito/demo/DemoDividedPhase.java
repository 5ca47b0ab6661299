package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.FormDataRequest;
import org.hito.command.Target;
import org.hito.creation.progress.AssignStep;
import org.hito.creation.progress.DraftStep;
import org.hito.demo.DatedActions.Action;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: a director divides a phase with her colleague, and both draft later steps. */
@Component
@Profile("demo")
class DemoDividedPhase implements DemoFeature {

    record Sample(String initiative, LocalDate assignedOn, List<Assignment> assignments, List<Draft> drafts) {}

    record Assignment(String step, String responsible, LocalDate target) {}

    record Draft(String step, String by, LocalDate day, ObjectNode data) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final Commands commands;
    private final DraftStep draftStep;

    DemoDividedPhase(DemoTexts texts, DemoInitiatives initiatives, Commands commands, DraftStep draftStep) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.commands = commands;
        this.draftStep = draftStep;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("divided-phase.json", today, Sample.class);
        return Stream.concat(
                        sample.assignments().stream()
                                .map(it -> new Action("director", sample.assignedOn(), () -> assign(sample, it))),
                        sample.drafts().stream().map(it -> new Action(it.by(), it.day(), () -> write(sample, it))))
                .toList();
    }

    private void assign(Sample sample, Assignment assignment) {
        commands.run(
                AssignStep.class,
                Target.of(initiatives.named(sample.initiative())).with("step", assignment.step()),
                new AssignStep.StepAssignment(
                        assignment.responsible(), assignment.target().toString()));
    }

    private void write(Sample sample, Draft draft) {
        draftStep.change(
                initiatives.named(sample.initiative()).toString(),
                draft.step(),
                new FormDataRequest(draft.data(), null));
    }
}
