package org.hito.firms.question;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.contact.ContactMail;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Says what became of each firm's latest notice of an event: its mail was sent, has not been sent, or a call took its place. */
@Component
public class EventInvitations {

    private final FirmQuestionTable table;
    private final ContactMail mail;
    private final MessageSource messages;

    EventInvitations(FirmQuestionTable table, ContactMail mail, MessageSource messages) {
        this.table = table;
        this.mail = mail;
        this.messages = messages;
    }

    /** In the reader's language. The caller has checked access to the event. */
    public String summary(UUID firmEvent) {
        Collection<FirmQuestion> latest = table.aboutFirmEvent(firmEvent).stream()
                .filter(it -> it.about() == FirmQuestionKind.INVITATION)
                .collect(Collectors.toMap(
                        it -> it.firm().id(),
                        it -> it,
                        BinaryOperator.maxBy(Comparator.comparing(FirmQuestion::askedAt))))
                .values();
        List<FirmQuestion> mailed = latest.stream().filter(FirmQuestion::byMail).toList();
        Map<UUID, Instant> lastUnsent = mail.lastUnsent(
                mailed.stream().flatMap(it -> Stream.ofNullable(it.contact())).toList());
        long sent = mailed.stream()
                .filter(it -> lastUnsent.getOrDefault(it.contact(), Instant.MIN).isBefore(it.askedAt()))
                .count();
        Object[] counts = {sent, mailed.size() - sent, latest.size() - mailed.size()};
        return messages.getMessage("encounter.invitations", counts, LocaleContextHolder.getLocale());
    }
}
