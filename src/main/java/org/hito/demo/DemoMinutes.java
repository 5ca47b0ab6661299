package org.hito.demo;

import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Approves the minutes of a demo session and adds both signatures. */
@Component
@Profile("demo")
class DemoMinutes {

    private static final String PASSWORD = "hito-demo";
    private static final String SECRETARY = "secretary";

    private final DemoActionRunner demoActionRunner;
    private final MinutesList list;
    private final Commands commands;

    DemoMinutes(DemoActionRunner demoActionRunner, MinutesList list, Commands commands) {
        this.demoActionRunner = demoActionRunner;
        this.list = list;
        this.commands = commands;
    }

    /** The chair approves and signs the draft. */
    void approve(UUID body, String chair, String statement) {
        UUID drafted = last(body);
        demoActionRunner.run(chair, () -> commands.run(ApproveMinutes.class, Target.of(drafted)));
        demoActionRunner.run(
                chair,
                () -> commands.run(
                        SignMinutes.class, Target.of(drafted), new MinutesSignatureRequest(PASSWORD, statement, null)));
    }

    /** The secretary adds the second signature, which closes the minutes. */
    void close(UUID body, String statement) {
        UUID drafted = last(body);
        demoActionRunner.run(
                SECRETARY,
                () -> commands.run(
                        SignMinutes.class, Target.of(drafted), new MinutesSignatureRequest(PASSWORD, statement, null)));
    }

    UUID last(UUID body) {
        return demoActionRunner.as(
                SECRETARY,
                () -> list.page(new MinutesList.Filter(body, null, null), null, 1)
                        .items()
                        .get(0)
                        .id());
    }
}
