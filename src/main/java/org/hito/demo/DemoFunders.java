package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.demo.DatedActions.Action;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.RecordContribution;
import org.hito.finance.contribution.RecordReceipt;
import org.hito.finance.contribution.SpendContribution;
import org.hito.project.money.RecordSpending;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demo data: records the receipts and expenses of projects. Two funders pay for the laboratory project, so that their
 * statements show direct and shared expenses.
 */
@Component
@Profile("demo")
class DemoFunders implements DemoFeature {

    enum Kind {
        PLEDGE,
        RECEIPT,
        DIRECT_EXPENSE,
        SHARED_EXPENSE
    }

    record Sample(String initiative, String project, List<Step> steps) {}

    record Step(LocalDate day, String by, Kind kind, @Nullable String funder, ObjectNode data) {}

    private final DemoTexts texts;
    private final DemoActionRunner acts;
    private final DemoInitiatives initiatives;
    private final DemoProjects projects;
    private final Contributions contributions;
    private final FormCommands commands;

    DemoFunders(
            DemoTexts texts,
            DemoActionRunner acts,
            DemoInitiatives initiatives,
            DemoProjects projects,
            Contributions contributions,
            FormCommands commands) {
        this.texts = texts;
        this.acts = acts;
        this.initiatives = initiatives;
        this.projects = projects;
        this.contributions = contributions;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        return Stream.of(texts.read("funders.json", today, Sample[].class))
                .flatMap(sample ->
                        sample.steps().stream().map(it -> new Action(it.by(), it.day(), () -> play(sample, it))))
                .toList();
    }

    private void play(Sample sample, Step step) {
        UUID initiative = initiatives.named(sample.initiative());
        UUID project = projects.named(initiative, sample.project());
        ObjectNode data = step.data();
        String day = acts.today().toString();
        switch (step.kind()) {
            case PLEDGE ->
                submit(
                        RecordContribution.class,
                        initiative,
                        initiative,
                        data.put("initiative", initiative.toString()).put("project", project.toString()));
            case RECEIPT -> submit(RecordReceipt.class, contribution(project, step), initiative, data.put("day", day));
            case DIRECT_EXPENSE ->
                submit(SpendContribution.class, contribution(project, step), initiative, data.put("day", day));
            case SHARED_EXPENSE -> submit(RecordSpending.class, project, initiative, data.put("spentOn", day));
        }
    }

    private <S, R> void submit(
            Class<? extends FormCommand<S, R>> command, UUID subject, UUID initiative, ObjectNode data) {
        commands.submit(command, subject, (ObjectNode) acts.withEvidence(
                data, initiative, commands.form(command, subject).reference()));
    }

    private UUID contribution(UUID project, Step step) {
        return contributions.ofProject(project).stream()
                .filter(it -> it.contributor().equals(step.funder()))
                .findFirst()
                .orElseThrow()
                .id();
    }
}
