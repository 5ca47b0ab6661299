package org.hito.identity;

import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Letters by which people come in, with a secret in their link. Implemented where mails are written. */
public interface AccountMail {

    /** Whether mail leaves here at all; where it does not, somebody hands the link over. */
    boolean leaves();

    /** For each of these people whose account mail was rejected by the mail server: when the latest such mail was written. */
    Map<UUID, Instant> rejected(Collection<UUID> people);

    /**
     * Writes a letter, in the transaction of what it tells.
     *
     * @param to a person with an address
     * @param language which the person reads from now on, or null for the one that was chosen
     * @param words beginning of its texts in i18n: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
     * @param facts placeholders of the texts
     * @param path of the page that it leads to
     */
    void write(UUID to, @Nullable Locale language, String words, Map<String, String> facts, String path);
}
