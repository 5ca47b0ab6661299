package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import org.hito.identity.erasure.CaseHolds;
import org.hito.identity.erasure.Departures;
import org.hito.identity.erasure.MailsKept;
import org.hito.identity.erasure.StoredKind;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Mails that were sent are kept for a while and then go: they hold names and are no record, the trail is. */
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

    /** Nothing goes while a hold for a case stands for everything. */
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
