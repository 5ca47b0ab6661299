package org.hito.firms.question;

import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * A question sent to a firm.
 *
 * @param answer the answer to a need whose outcome is requested, or null
 * @param encounter the firm event that it is about, or null
 * @param subject any other subject: an answered need, or a delivery to be paid
 * @param contact the mail's recipient; null if the firm is called
 * @param replies how often it was answered
 * @param closedAt since when no reply is expected
 */
public record FirmQuestion(
        UUID id,
        UUID initiative,
        Need.Firm firm,
        FirmQuestionKind about,
        @Nullable UUID answer,
        @Nullable UUID encounter,
        @Nullable UUID subject,
        @Nullable UUID contact,
        Instant askedAt,
        int replies,
        @Nullable Instant closedAt) {

    public boolean byMail() {
        return contact != null;
    }
}
