package org.hito.notification;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Warns administrators on their start page about mails that were refused or keep failing. */
@Component
class UndeliveredMails implements PendingActions {

    /** Some addresses stay invalid, so the warning about a refused mail ends by itself. */
    private static final Duration REFUSED_SHOWN_FOR = Duration.ofDays(7);

    /** A shorter outage needs nobody's attention. */
    private static final Duration DELAYED_AFTER = Duration.ofMinutes(15);

    private final MailTable mails;
    private final People people;

    private final Clock clock;

    UndeliveredMails(MailTable mails, People people, Clock clock) {
        this.mails = mails;
        this.people = people;

        this.clock = clock;
    }

    @Override
    public List<PendingAction> mine() {
        if (!people.current().has(Role.ADMINISTRATOR)) {
            return List.of();
        }
        Instant now = clock.instant();
        MailTable.Undelivered count = mails.undelivered(now.minus(REFUSED_SHOWN_FOR), now.minus(DELAYED_AFTER));
        List<PendingAction> warnings = new ArrayList<>();
        if (count.delayed() > 0) {
            warnings.add(warning("notification.queue.delayed", count.delayed(), Mail.State.WAITING));
        }
        if (count.refused() > 0) {
            warnings.add(warning("notification.queue.awaited", count.refused(), Mail.State.REFUSED));
        }
        return warnings;
    }

    private static PendingAction warning(String key, int count, Mail.State state) {
        return new PendingAction(key, Map.of("count", String.valueOf(count)), "/mail-queue?state=" + state);
    }
}
