package org.hito.council.session;

import java.util.Map;
import java.util.UUID;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.RoundAdjourned;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundLapsed;
import org.hito.workflow.task.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Withdraws the notifications that ask members to check their phone vote once its round has ended, which may be long before
 * its deadline.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class PhonedVoteNotificationCleanup {

    private final InAppNotifications inAppNotifications;

    PhonedVoteNotificationCleanup(InAppNotifications inAppNotifications) {
        this.inAppNotifications = inAppNotifications;
    }

    @EventListener
    public void on(RoundClosed event) {
        withdraw(event.round());
    }

    @EventListener
    public void on(RoundLapsed event) {
        withdraw(event.round());
    }

    @EventListener
    public void on(RoundAdjourned event) {
        withdraw(event.round());
    }

    private void withdraw(UUID round) {
        inAppNotifications.withdraw(CouncilAuditEvents.VOTE_PHONED, null, Map.of("path", "/rounds/" + round));
    }
}
