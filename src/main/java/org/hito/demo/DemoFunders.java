package org.hito.demo;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.demo.DatedActions.Action;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.RecordContribution;
import org.hito.finance.contribution.RecordReceipt;
import org.hito.finance.contribution.RefundContribution;
import org.hito.finance.contribution.SpendContribution;
import org.hito.project.money.RecordSpending;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormCommands;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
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

    record Step(
            LocalDate day, String by, Kind kind, @Nullable String funder, ObjectNode data) {}

    /** The cash of a project that ended more recently is left for the visitor to refund. */
    private static final int REFUND_DAYS_AGO = 12;

    private final DemoTexts texts;
    private final DemoActionRunner runner;
    private final DemoInitiatives initiatives;
    private final DemoProjects projects;
    private final Contributions contributions;
    private final FormCommands commands;
    private final ContributionBalances balances;

    DemoFunders(
            DemoTexts texts,
            DemoActionRunner runner,
            DemoInitiatives initiatives,
            DemoProjects projects,
            Contributions contributions,
            FormCommands commands,
            ContributionBalances balances) {
        this.texts = texts;
        this.runner = runner;
        this.initiatives = initiatives;
        this.projects = projects;
        this.contributions = contributions;
        this.commands = commands;
        this.balances = balances;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        List<Sample> samples = List.of(texts.read("funders.json", today, Sample[].class));
        return Stream.concat(
                        samples.stream()
                                .flatMap(sample -> sample.steps().stream()
                                        .map(it -> new Action(it.by(), it.day(), () -> play(sample, it)))),
                        Stream.of(new Action(
                                "director",
                                today.minusDays(REFUND_DAYS_AGO),
                                () -> samples.forEach(this::refundIfEnded))))
                .toList();
    }

    private void refundIfEnded(Sample sample) {
        for (Contribution it :
                contributions.ofProject(projects.named(initiatives.named(sample.initiative()), sample.project()))) {
            BigDecimal left = balances.of(it).left();
            if (it.ended() && it.cash() && left.signum() > 0) {
                commands.submit(
                        RefundContribution.class,
                        it.id(),
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("day", runner.today().toString())
                                .put("amount", left)
                                .put("grounds", "Saldo sin ejecutar al terminar el proyecto"));
            }
        }
    }

    private void play(Sample sample, Step step) {
        UUID initiative = initiatives.named(sample.initiative());
        UUID project = projects.named(initiative, sample.project());
        ObjectNode data = step.data();
        String day = runner.today().toString();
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
        commands.submit(command, subject, (ObjectNode) runner.withEvidence(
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
