package org.hito.operation.agreement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * The members' agreement as the current user sees it.
 *
 * @param version null, like the text and date, if no agreement is written yet
 * @param signed the signatures of all versions, newest first
 * @param missing the members that have not signed the current version
 * @param may {@code write}, {@code record}
 */
public record AgreementView(
        UUID initiative,
        String name,
        @Nullable Integer version,
        @Nullable String text,
        @Nullable Instant writtenAt,
        List<Signed> signed,
        List<Missing> missing,
        List<String> may) {

    /** @param evidence ids of documents */
    public record Signed(
            String organisation,
            String signer,
            int version,
            LocalDate signedOn,
            boolean onPaper,
            List<String> evidence) {}

    /** @param mine whether the reader may sign for it */
    public record Missing(UUID organisation, String name, boolean mine) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
