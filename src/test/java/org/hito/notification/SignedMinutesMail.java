package org.hito.notification;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.minutes.MinutesPdfText;
import org.springframework.context.ApplicationContext;

/** Reads what the mail about signed minutes attaches for one recipient. */
public record SignedMinutesMail(ApplicationContext context) {

    /** Empty if the person gets no file. */
    public String attachedText(UUID minutes, UUID recipient) throws IOException {
        SignedMinutesNotification kind = context.getBean(SignedMinutesNotification.class);
        OutboxEvent event =
                new OutboxEvent(UUID.randomUUID(), kind.name(), minutes.toString(), Map.of(), null, Instant.EPOCH);
        List<Attachment> files = kind.attachments(event, recipient);
        return files.isEmpty() ? "" : MinutesPdfText.text(files.get(0).content());
    }
}
