package org.hito.firms.question;

import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;

/**
 * What a firm was asked.
 *
 * @param answer to a need, of which it is asked what it brought, or null
 * @param encounter that it is asked about, or null
 * @param subject what else it is about: a need that was answered, or a delivery that is to be paid
 * @param contact who got it by mail; null where somebody calls
 * @param replies how often it was answered
 * @param closedAt since when nobody waits for an answer any more
 */
public record FirmQuestion(
        UUID id,
        UUID initiative,
        Need.Firm firm,
        Asked about,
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
