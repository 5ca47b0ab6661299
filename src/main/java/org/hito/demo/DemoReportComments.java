package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import org.hito.demo.DatedActions.Action;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: adds a director's comment on an initiative to the management report. */
@Component
@Profile("demo")
class DemoReportComments implements DemoFeature {

    record Sample(String initiative, ObjectNode comment) {}

    private final DemoTexts texts;
    private final DemoInitiatives initiatives;
    private final FormCommands commands;

    DemoReportComments(DemoTexts texts, DemoInitiatives initiatives, FormCommands commands) {
        this.texts = texts;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("report-comment.json", today, Sample.class);
        LocalDate day = today.minusDays(3);
        ObjectNode comment = sample.comment().put("day", day.toString());
        return List.of(new Action(
                "director",
                day,
                () -> commands.submit("write-report-comment", initiatives.named(sample.initiative()), comment)));
    }
}
