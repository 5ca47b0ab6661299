package org.hito.notification;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.CheckpointMade;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Mails the hash of the latest audit checkpoint (a signed record of the audit log's state) to configured external
 * addresses, once a day each. With that mail, a recipient can detect a replaced audit log.
 */
@Component
class CheckpointMails {

    private final MailTable mails;
    private final MailRenderer mailRenderer;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final boolean somewhere;
    private final List<String> addresses;

    CheckpointMails(
            MailTable mails,
            MailRenderer mailRenderer,
            CommunityCalendar calendar,
            Clock clock,
            ObjectProvider<MailTransport> transport,
            @Value("${hito.checkpoints.copies:}") List<String> places) {
        this.mails = mails;
        this.mailRenderer = mailRenderer;
        this.calendar = calendar;
        this.clock = clock;
        this.somewhere = transport.getIfAvailable() != null;
        this.addresses = places.stream()
                .map(String::strip)
                .filter(CheckpointMade::isMail)
                .toList();
    }

    @EventListener
    void on(CheckpointMade made) {
        if (somewhere) {
            addresses.forEach(it -> write(it, made));
        }
    }

    /** The mail's id is derived from the address and the day, so other instances write no duplicate. */
    private void write(String address, CheckpointMade made) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("checkpoint", String.valueOf(made.number()));
        facts.put("hash", made.hash());
        String once = "checkpoint " + address + " " + calendar.today();
        mails.addForAddress(
                UUID.nameUUIDFromBytes(once.getBytes(StandardCharsets.UTF_8)),
                address,
                NotificationPreference.SPANISH.getLanguage(),
                mailRenderer.toAddress(
                        NotificationPreference.SPANISH,
                        new NotificationContent(
                                Set.of(), "notification.checkpoint", facts, "/audit/verification", null)),
                clock.instant());
    }
}
