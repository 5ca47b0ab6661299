package org.hito.operation.correspondence;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A letter in an initiative's correspondence.
 *
 * @param party the sender of an incoming letter, or the recipient of an outgoing one
 * @param files ids of documents
 * @param annulled filed by mistake; it keeps its number, so that the sequence has no gap
 */
public record FiledLetter(
        UUID id,
        UUID initiative,
        LetterDirection direction,
        String number,
        LocalDate day,
        String party,
        String subject,
        List<String> files,
        boolean annulled) {

    /** Whether a letter was received or sent. */
    public enum LetterDirection {
        INCOMING,
        OUTGOING
    }
}
