package org.hito.operation.correspondence;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.record.Audited;
import org.hito.register.Listed;

/**
 * A letter in an initiative's correspondence.
 *
 * @param party the sender of an incoming letter, or the recipient of an outgoing one
 * @param files ids of documents
 * @param annulled filed by mistake; it keeps its number, so that the sequence has no gap
 */
record FiledLetter(
        @Audited("letter") UUID id,
        UUID initiative,
        @Audited("letterNumber") @Listed("number") String number,
        @Audited("letterDirection") @Listed("kind") LetterDirection direction,
        @Audited("day") @Listed("date") LocalDate day,
        @Audited("letterParty") @Listed("letter-party") String party,

        @Audited("letterSubject") @Listed(value = "topic", title = true)
        String subject,

        @Audited(value = "documents", as = Audited.Content.FILES)
        List<String> files,

        @Audited("letterAnnulled") @Listed("letter-annulled")
        boolean annulled) {

    /** Whether a letter was received or sent. */
    public enum LetterDirection {
        INCOMING,
        OUTGOING
    }
}
