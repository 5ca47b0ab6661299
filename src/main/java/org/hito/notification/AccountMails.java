package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.AccountMail;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.community.PublicUrl;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Queues the mails that give access to an account. They are never delayed, because the recipient has no notification
 * preferences yet.
 */
@Component
class AccountMails implements AccountMail {

    private final MailTable mails;
    private final MailRenderer mailRenderer;
    private final NotificationPreferences notificationPreferences;
    private final People people;
    private final Clock clock;
    private final boolean somewhere;

    AccountMails(
            MailTable mails,
            MailRenderer mailRenderer,
            NotificationPreferences notificationPreferences,
            People people,
            Clock clock,
            ObjectProvider<MailTransport> transport,
            PublicUrl publicUrl) {
        this.mails = mails;
        this.mailRenderer = mailRenderer;
        this.notificationPreferences = notificationPreferences;
        this.people = people;
        this.clock = clock;
        this.somewhere = transport.getIfAvailable() != null && !publicUrl.mailWaits();
    }

    @Override
    public boolean enabled() {
        return somewhere;
    }

    @Override
    public Map<UUID, Instant> rejected(Collection<UUID> ids) {
        return mails.rejectedAccountMails(ids);
    }

    @Override
    public void discardUnsent(UUID person) {
        mails.deleteUnsentAccountMails(person);
    }

    @EventListener
    void on(PeopleRegister.AddressChanged changed) {
        discardUnsent(changed.person());
    }

    @EventListener
    void on(PeopleRegister.AccessClosed closed) {
        discardUnsent(closed.person());
    }

    @Override
    @Transactional(propagation = Propagation.MANDATORY)
    public void write(UUID to, @Nullable Locale language, String messageKey, Map<String, String> facts, String path) {
        Addressee reader = people.addressees(List.of(to)).get(to);
        if (reader == null) {
            throw new IllegalStateException("Person " + to + " has no address");
        }
        if (language != null) {
            notificationPreferences.setLanguage(to, language);
        }
        Locale chosen = notificationPreferences
                .of(List.of(to))
                .getOrDefault(to, NotificationPreference.NONE)
                .language();
        Instant now = clock.instant();
        NotificationContent notificationContent = new NotificationContent(Set.of(), messageKey, facts, path, null);
        mails.add(
                UUID.randomUUID(),
                to,
                Mail.ACCOUNT,
                chosen.getLanguage(),
                mailRenderer.accountAccess(reader.displayName(), chosen, notificationContent),
                now,
                now);
    }
}
