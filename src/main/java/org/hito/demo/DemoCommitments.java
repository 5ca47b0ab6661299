package org.hito.demo;

import java.util.UUID;
import org.hito.firms.commitment.CheckCommitments;
import org.hito.firms.commitment.CommitmentWithResult;
import org.hito.firms.commitment.Commitments;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Demo data: records whether organisations kept the commitments that they made to a new initiative. */
@Component
@Profile("demo")
class DemoCommitments {

    private final Commitments commitments;
    private final FormCommands commands;

    DemoCommitments(Commitments commitments, FormCommands commands) {
        this.commitments = commitments;
        this.commands = commands;
    }

    /** @param storyAnswers the outcome, as answers to the form */
    void recordOutcome(UUID initiative, String by, ObjectNode storyAnswers) {
        UUID commitment = commitments.of(initiative).stream()
                .filter(it -> it.by().name().equals(by))
                .map(CommitmentWithResult::id)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(by + " has committed to nothing"));
        ObjectNode data = storyAnswers.objectNode();
        data.putArray("commitments").add(storyAnswers);
        commands.submit(CheckCommitments.class, commitment, data);
    }
}
