package org.hito.organisation.contact;

import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** Mail to people of organisations who have no account. Implemented where mails are written. */
public interface ContactMail {

    /** Whether mail leaves here at all; where it does not, somebody has to call. */
    boolean leaves();

    /**
     * Writes a letter, in the transaction of what it tells.
     *
     * @param to a contact whose consent stands, for its purpose only
     * @param words beginning of its texts in i18n: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
     * @param facts placeholders of the texts
     * @param path of the page that it leads to, which needs no sign-in; the consent is taken back at an address of its own
     */
    void write(Contact to, String words, Map<String, String> facts, String path);

    /** Deletes those mails to a contact that have not been sent and whose plain text meets the condition. */
    void discardUnsent(UUID contact, Predicate<String> text);
}
