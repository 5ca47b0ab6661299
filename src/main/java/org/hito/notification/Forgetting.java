package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import org.hito.identity.erasure.CaseHolds;
import org.hito.identity.erasure.Departures;
import org.hito.identity.erasure.MailsKept;
import org.hito.identity.erasure.StoredKind;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Deletes sent mails after their retention period. They contain names, and the audit log is the official record. */
@Component
class Forgetting implements MailsKept {

    private final OutboxTable outbox;
    private final MailTable mails;
    private final NotificationSettings settings;
    private final CaseHolds holds;
    private final Departures departures;
    private final Clock clock;

    Forgetting(
            OutboxTable outbox,
            MailTable mails,
            NotificationSettings settings,
            CaseHolds holds,
            Departures departures,
            Clock clock) {
        this.holds = holds;
        this.departures = departures;
        this.outbox = outbox;
        this.mails = mails;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public long days() {
        return settings.keep().toDays();
    }

    /** Deletes nothing while a retention hold covers all data. */
    @Transactional
    public void old() {
        if (holds.onEverything()) {
            return;
        }
        Instant before = clock.instant().minus(settings.keep());
        departures.note(StoredKind.MAILS, mails.forget(before));
        outbox.forget(before);
    }
}
