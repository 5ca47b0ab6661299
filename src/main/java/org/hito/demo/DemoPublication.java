package org.hito.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.CommunicationStory;
import org.hito.demo.DemoStory.PublicationStory;
import org.hito.operation.outreach.RecordCommunication;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PreparePublicPage;
import org.hito.publication.version.SubmitPublicPage;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Creates a demo initiative's publication of its results, with all the metrics that its records provide at that date. */
@Component
@Profile("demo")
class DemoPublication {

    private static final String APPROVE = "approve-publication";
    private static final String FIGURES = "figures";

    private final DemoActionRunner demoActionRunner;
    private final DemoInitiatives initiatives;
    private final FormCommands commands;
    private final Commands runner;

    DemoPublication(
            DemoActionRunner demoActionRunner, DemoInitiatives initiatives, FormCommands commands, Commands runner) {
        this.demoActionRunner = demoActionRunner;
        this.initiatives = initiatives;
        this.commands = commands;
        this.runner = runner;
    }

    Storyline of(PublicationStory publicationStory) {
        List<Action> all = new ArrayList<>();
        publicationStory
                .before()
                .forEach(it -> all.add(
                        new Action(it.by(), it.day(), () -> recordCommunication(publicationStory.initiative(), it))));
        all.add(new Action(publicationStory.by(), publicationStory.day(), () -> submit(publicationStory)));
        all.add(new Action(
                publicationStory.approvedBy(), publicationStory.day().plusDays(1), () -> approve(publicationStory)));
        return new DatedActions(demoActionRunner, all);
    }

    private void recordCommunication(String initiative, CommunicationStory it) {
        commands.submit(
                RecordCommunication.class,
                initiatives.named(initiative),
                it.data().deepCopy().put("day", it.day().toString()));
    }

    private void submit(PublicationStory publicationStory) {
        UUID initiative = initiatives.named(publicationStory.initiative());
        ObjectNode data = publicationStory.data().deepCopy();
        data.set(
                FIGURES,
                commands.form(PreparePublicPage.class, initiative).initial().get(FIGURES));
        PageVersion made = commands.submit(PreparePublicPage.class, initiative, data);
        runner.run(SubmitPublicPage.class, Target.of(initiative).with("number", made.number()));
    }

    private void approve(PublicationStory publicationStory) {
        UUID initiative = initiatives.named(publicationStory.initiative());
        demoActionRunner.open(publicationStory.approvedBy(), initiative).stream()
                .filter(it -> it.definition().equals(APPROVE))
                .findFirst()
                .ifPresent(it -> demoActionRunner.complete(
                        publicationStory.approvedBy(), initiative, it.id(), it.definition(), Map.of(), Map.of()));
    }
}
