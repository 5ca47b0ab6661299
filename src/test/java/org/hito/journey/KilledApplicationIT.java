package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.WebhookReceiver;
import org.junit.jupiter.api.Test;

/**
 * Kills the application under load and restarts it, to check that every acknowledged request took effect exactly once.
 * All scenarios share one kill, because a start takes longer than the rest of the test. The thorough build kills it a
 * second time, during an import and while a council meeting is being closed.
 */
@AtDepth(Depth.CI)
class KilledApplicationIT {

    @Test
    void acknowledgedWritesSurviveAKillAndNothingIsDuplicated() throws Exception {
        try (WebhookReceiver receiver = new WebhookReceiver();
                KillableApplication application = new KillableApplication()) {
            application.start();
            ApiClient client = application.client();
            WebhookCrashScenario webhooks = new WebhookCrashScenario(client, receiver);
            TaskCrashScenario tasks = new TaskCrashScenario(client);
            GateCrashScenario gates = new GateCrashScenario(client);
            VotingCrashScenario votes = new VotingCrashScenario(client);
            ImportCrashScenario actors = new ImportCrashScenario(client);
            webhooks.awaitFailedAttempt();

            UntilKilled first = new UntilKilled();
            actors.bring("MatadaA");
            tasks.work(first);
            gates.work(first);
            votes.vote(first);
            first.await(() -> tasks.areUnderWay() && gates.areUnderWay() && votes.areUnderWay());
            actors.deliver(first);
            first.goOn();
            actors.confirm(first, 1);
            first.kill(application);
            webhooks.restoreReceiver();

            application.start();
            tasks.mustHold();
            gates.mustHold();
            actors.mustHold();
            votes.mustHoldToTheEnd();

            if (Depth.isThorough()) {
                UntilKilled second = new UntilKilled();
                actors.bring("MatadaB");
                actors.deliver(second);
                actors.confirm(second, 3);
                votes.close(second);
                second.kill(application);

                application.start();
                actors.mustHold();
            }
            votes.mustHaveClosed();
            webhooks.mustHaveEveryEvent();
            assertThat(client.anonymous("GET", "/actuator/health").status()).isEqualTo(200);
            application.mustEndInOrder();
        }
    }
}
