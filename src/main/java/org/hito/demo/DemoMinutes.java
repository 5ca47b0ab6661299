package org.hito.demo;

import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.ApproveMinutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesSignatureRequest;
import org.hito.council.minutes.SignMinutes;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Approves the minutes of a demo session and adds both signatures. */
@Component
@Profile("demo")
class DemoMinutes {

    private static final String PASSWORD = "hito-demo";
    private static final String SECRETARY = "secretary";

    private final DemoActionRunner acts;
    private final MinutesList list;
    private final Commands runner;

    DemoMinutes(DemoActionRunner acts, MinutesList list, Commands runner) {
        this.acts = acts;
        this.list = list;
        this.runner = runner;
    }

    /** The chair approves and signs the draft. */
    void approve(UUID body, String chair, String statement) {
        UUID drafted = last(body);
        acts.run(chair, () -> runner.run(ApproveMinutes.class, Target.of(drafted)));
        acts.run(
                chair,
                () -> runner.run(
                        SignMinutes.class, Target.of(drafted), new MinutesSignatureRequest(PASSWORD, statement, null)));
    }

    /** The secretary adds the second signature, which closes the minutes. */
    void close(UUID body, String statement) {
        UUID drafted = last(body);
        acts.run(
                SECRETARY,
                () -> runner.run(
                        SignMinutes.class, Target.of(drafted), new MinutesSignatureRequest(PASSWORD, statement, null)));
    }

    UUID last(UUID body) {
        return acts.as(SECRETARY, () -> list.page(new MinutesList.Filter(body, null, null), null, 1)
                .items()
                .get(0)
                .id());
    }
}
