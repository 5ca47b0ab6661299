package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/**
 * Checks that open work with no workflow task, such as an adjourned council vote, is shown to a person who can advance
 * it, and is escalated if they do nothing.
 */
class UnattendedWorkTest extends ProjectJourney {

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    MovableClock clock;

    @Test
    void matterAdjournedWithoutADateIsPendingForTheChairThenEscalated() {
        assertThat(escalatedToAdministrator())
                .as("unattended work in the demonstration")
                .isEmpty();
        String project = propose(MACRO);
        while (tasks("chair", project).isEmpty()) {
            JsonNode task = tasks("director", project).get(0);
            player.complete("director", initiative, task, Map.of("decision", of("GO")));
        }
        String round = "/rounds/" + player.newestRound(initiative);
        assertThat(paths("chair")).doesNotContain(round);

        client.post("chair", "/api" + round + "/adjourn", Map.of("grounds", "No hubo quórum"))
                .must(200);

        assertThat(paths("chair")).contains(round);
        assertThat(paths("secretary")).doesNotContain(round);
        assertThat(page("director", "/initiatives/" + initiative)).contains("Retomar el asunto sin decidir");

        clock.advance(Duration.ofDays(11));
        assertThat(paths("chair")).contains(round);
        assertThat(paths("secretary")).contains(round);

        clock.advance(Duration.ofDays(11));
        int escalated = escalatedToAdministrator().size();

        client.post("chair", "/api" + round + "/resume", Map.of("grounds", "Ya hay quórum"))
                .must(200);
        assertThat(escalatedToAdministrator()).hasSize(escalated - 1);
        assertThat(paths("chair")).doesNotContain(round);
        assertThat(paths("secretary")).doesNotContain(round);
    }

    private List<String> escalatedToAdministrator() {
        return pending("admin")
                .filter(it -> it.key().startsWith("portfolio.left."))
                .map(PendingAction::path)
                .toList();
    }

    private List<String> paths(String person) {
        return pending(person).map(PendingAction::path).toList();
    }

    private Stream<PendingAction> pending(String person) {
        return currentUser.as(ActingUser.person(as.view(person).id()), pendingActionCollector::mine).stream();
    }
}
