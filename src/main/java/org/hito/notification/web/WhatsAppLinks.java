package org.hito.notification.web;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.hito.notification.SessionCalendar;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriUtils;

/**
 * Links that open WhatsApp with a prepared message, as {@code @whatsAppLinks}. A message has only a date and an address that
 * requires signing in. It names no body, matter or place, because chats get forwarded.
 */
@Component
public class WhatsAppLinks {

    private final PublicUrl publicUrl;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;

    WhatsAppLinks(PublicUrl publicUrl, MessageSource messages, DateFormatter dateFormatter) {
        this.publicUrl = publicUrl;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
    }

    public String session(UUID id, Instant planned) {
        return link("share.session", planned, SessionCalendar.invitationPath(id));
    }

    public String vote(UUID round, Instant deadline, boolean inSession) {
        return link(inSession ? "share.vote.now" : "share.vote", deadline, "/rounds/" + round);
    }

    private String link(String key, Instant when, String path) {
        String text = messages.getMessage(
                key,
                new Object[] {publicUrl.forResponse(path), dateFormatter.moment(when)},
                LocaleContextHolder.getLocale());
        return "https://wa.me/?text=" + UriUtils.encode(text, StandardCharsets.UTF_8);
    }
}
