package org.hito.identity;

import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sends account mails that contain a secret link. Implemented by the module that sends mail. */
public interface AccountMail {

    /** Whether this instance can send a link now. If not, the link must be handed over manually. */
    boolean enabled();

    /** For each of these people whose account mail was rejected by the mail server: when the latest such mail was written. */
    Map<UUID, Instant> rejected(Collection<UUID> people);

    /** Deletes the person's account mails that have not left, because their links no longer work. */
    void discardUnsent(UUID person);

    /**
     * Queues a mail in the caller's transaction.
     *
     * @param to a person with an email address
     * @param language the person's language from now on, or null to keep their choice
     * @param messageKey the prefix of its i18n keys: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
     * @param facts the values of the texts' placeholders
     * @param path the page that the mail links to
     */
    void write(UUID to, @Nullable Locale language, String messageKey, Map<String, String> facts, String path);
}
