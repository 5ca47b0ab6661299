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

            CrashWorkers first = new CrashWorkers();
            actors.upload("MatadaA");
            tasks.work(first);
            gates.work(first);
            votes.vote(first);
            first.await(() -> tasks.isInProgress() && gates.isInProgress() && votes.isInProgress());
            actors.deliver(first);
            first.proceed();
            actors.confirm(first, 1);
            first.kill(application);
            webhooks.restoreReceiver();

            application.start();
            tasks.assertConsistent();
            gates.assertConsistent();
            actors.assertConsistent();
            votes.assertConsistentToTheEnd();

            if (Depth.isThorough()) {
                CrashWorkers second = new CrashWorkers();
                actors.upload("MatadaB");
                actors.deliver(second);
                actors.confirm(second, 3);
                votes.close(second);
                second.kill(application);

                application.start();
                actors.assertConsistent();
            }
            votes.assertClosed();
            webhooks.assertAllEventsDelivered();
            assertThat(client.anonymous("GET", "/actuator/health").status()).isEqualTo(200);
            application.assertStopsCleanly();
        }
    }
}
