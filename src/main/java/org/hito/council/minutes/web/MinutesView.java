package org.hito.council.minutes.web;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.SignsAs;
import org.hito.council.round.web.RoundView;
import org.hito.identity.IdentityCheck;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * Minutes, as pages and the REST API show them.
 *
 * @param session the session that they record, or null
 * @param round the written vote that they record, or null
 * @param about when the session began, or when the correction was written
 * @param text in the requested language; the Spanish text is the official one. A recused member gets an extract, with
 *     only the title and outcome of that agenda item, which differs from the digest
 * @param corrects the minutes that these correct
 * @param digest SHA-256 of the Spanish text as canonical JSON (RFC 8785)
 * @param entryHash hash of the audit entry that contains the digest
 * @param checkpoint the audit log's latest signed checkpoint when they were signed
 * @param may the actions that the user may take now: approve, sign, correct
 */
public record MinutesView(
        UUID id,
        RoundView.Named body,
        int number,
        @Nullable UUID session,
        @Nullable UUID round,
        MinutesStatus status,
        OffsetDateTime about,
        MinutesText text,
        Minutes.@Nullable Link corrects,
        List<Minutes.Link> correctedBy,
        String digest,
        @Nullable String entryHash,
        @Nullable String checkpoint,
        OffsetDateTime draftedAt,
        @Nullable ApprovalView approval,
        List<SignatureView> signatures,
        List<String> may) {

    /** Minutes in a list. */
    public record LineView(
            UUID id,
            RoundView.Named body,
            int number,
            String title,
            @Nullable UUID session,
            MinutesStatus status,
            OffsetDateTime about,
            Minutes.@Nullable Link corrects,
            List<Minutes.Link> correctedBy,
            List<String> may) {}

    /**
     * A written vote that has no minutes yet.
     *
     * @param secretaries the possible secretaries, the default first
     */
    public record VoteView(UUID round, String title, OffsetDateTime closed, List<SecretaryView> secretaries) {}

    public record SecretaryView(String username, String name) {}

    /**
     * @param by user name
     * @param round the vote with which the body approved them itself, or null
     */
    public record ApprovalView(
            String by,
            String byName,
            OffsetDateTime at,
            @Nullable UUID round) {}

    /** @param person user name */
    public record SignatureView(
            SignsAs as, String person, String name, String statement, OffsetDateTime at, IdentityCheck identityCheck) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
