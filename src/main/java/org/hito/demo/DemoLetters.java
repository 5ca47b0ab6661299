package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.demo.DatedActions.Action;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: files a few letters as the secretary. */
@Component
@Profile("demo")
class DemoLetters implements DemoFeature {

    private static final String FORM = "file-letter";

    record Sample(String initiative, List<ObjectNode> letters) {}

    private final DemoTexts texts;
    private final DemoActionRunner runner;
    private final DemoInitiatives initiatives;
    private final FormCommands commands;

    DemoLetters(DemoTexts texts, DemoActionRunner runner, DemoInitiatives initiatives, FormCommands commands) {
        this.texts = texts;
        this.runner = runner;
        this.initiatives = initiatives;
        this.commands = commands;
    }

    @Override
    public List<Action> acts(LocalDate today) {
        Sample sample = texts.read("letters.json", today, Sample.class);
        return sample.letters().stream()
                .map(it -> new Action(
                        "secretary",
                        LocalDate.parse(it.path("day").asString()),
                        () -> file(initiatives.named(sample.initiative()), it)))
                .toList();
    }

    private void file(UUID initiative, ObjectNode letter) {
        String form = commands.form(FORM, initiative, false).reference();
        commands.submit(FORM, initiative, (ObjectNode) runner.withEvidence(letter, initiative, form));
    }
}
