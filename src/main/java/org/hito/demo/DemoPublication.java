package org.hito.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.demo.DatedActs.Act;
import org.hito.demo.Story.Spoken;
import org.hito.demo.Story.Telling;
import org.hito.operation.outreach.RecordCommunication;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PreparePage;
import org.hito.publication.version.SubmitPage;
import org.hito.workflow.task.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** What an initiative of the demonstration tells everybody, with all figures that its records have by then. */
@Component
@Profile("demo")
class DemoPublication {

    private static final String APPROVE = "approve-publication";
    private static final String FIGURES = "figures";

    private final DemoActs acts;
    private final DemoInitiatives initiatives;
    private final PreparePage prepare;
    private final SubmitPage submit;
    private final FormCommands commands;

    DemoPublication(
            DemoActs acts,
            DemoInitiatives initiatives,
            PreparePage prepare,
            SubmitPage submit,
            FormCommands commands) {
        this.acts = acts;
        this.initiatives = initiatives;
        this.prepare = prepare;
        this.submit = submit;
        this.commands = commands;
    }

    Way of(Telling told) {
        List<Act> all = new ArrayList<>();
        told.before().forEach(it -> all.add(new Act(it.by(), it.day(), () -> spoken(told.initiative(), it))));
        all.add(new Act(told.by(), told.day(), () -> submitted(told)));
        all.add(new Act(told.approvedBy(), told.day().plusDays(1), () -> approved(told)));
        return new DatedActs(acts, all);
    }

    private void spoken(String initiative, Spoken it) {
        commands.submit(
                RecordCommunication.class,
                initiatives.named(initiative),
                it.data().deepCopy().put("day", it.day().toString()));
    }

    private void submitted(Telling told) {
        UUID initiative = initiatives.named(told.initiative());
        ObjectNode data = told.data().deepCopy();
        data.set(FIGURES, prepare.handed(initiative).initial().get(FIGURES));
        PageVersion made = prepare.submitted(initiative, data);
        submit.execute(initiative, made.number());
    }

    private void approved(Telling told) {
        UUID initiative = initiatives.named(told.initiative());
        acts.open(told.approvedBy(), initiative).stream()
                .filter(it -> it.definition().equals(APPROVE))
                .findFirst()
                .ifPresent(it ->
                        acts.complete(told.approvedBy(), initiative, it.id(), it.definition(), Map.of(), Map.of()));
    }
}
