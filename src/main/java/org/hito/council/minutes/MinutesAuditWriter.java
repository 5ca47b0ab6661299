package org.hito.council.minutes;

import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about minutes, such as their approval and signing, to the audit log of their council. */
@Component
public class MinutesAuditWriter {

    private final AuditLog auditLog;
    private final CurrentUser currentUser;

    MinutesAuditWriter(AuditLog auditLog, CurrentUser currentUser) {
        this.auditLog = auditLog;
        this.currentUser = currentUser;
    }

    /** Minutes are generated, so the entry's author is the process. */
    public void drafted(Minutes minutes, String digestOfCopy) {
        currentUser.asProcess(() -> {
            auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_DRAFTED)
                    .with("session", text(minutes.session()))
                    .with("digest", minutes.digest())
                    .with("digestOfCopy", digestOfCopy)
                    .with("tookPlaceAt", minutes.about().toString())
                    .with("draftedAt", minutes.draftedAt().toString())
                    .with("chair", minutes.chair().toString())
                    .with("secretary", minutes.secretary().toString()));
            return minutes;
        });
    }

    /** Records that a user requested the minutes of a written vote. */
    public void writtenVoteDrafted(Minutes minutes, String title) {
        auditLog.record(of(minutes, CouncilAuditEvents.VOTE_TOLD)
                .with("round", text(minutes.round()))
                .with("title", title));
    }

    /** Records additional minutes, written by the current user, and links them to the minutes that they correct. */
    public void corrected(Minutes minutes, Minutes.Link corrects, String correctionText, String digestOfCopy) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_CORRECTED)
                .with("corrects", corrects.id().toString())
                .with("corrected", corrects.number())
                .with("text", correctionText));
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_DRAFTED)
                .with("corrects", corrects.id().toString())
                .with("digest", minutes.digest())
                .with("digestOfCopy", digestOfCopy)
                .with("tookPlaceAt", minutes.about().toString())
                .with("draftedAt", minutes.draftedAt().toString())
                .with("chair", minutes.chair().toString())
                .with("secretary", minutes.secretary().toString()));
    }

    /** Records that the text of the draft changed. */
    void reworded(
            Minutes minutes,
            RewordMinutes.Change change,
            Map<String, @Nullable Object> details,
            String digest,
            String digestOfCopy) {
        AuditEntry entry = of(minutes, change.event());
        for (var it : details.entrySet()) {
            entry = entry.with(it.getKey(), it.getValue());
        }
        auditLog.record(entry.with("digest", digest).with("digestOfCopy", digestOfCopy));
    }

    public void signersChanged(Minutes minutes, UUID chair, UUID secretary) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_SIGNERS_CHANGED)
                .with("chair", chair.toString())
                .with("secretary", secretary.toString()));
    }

    public void approved(Minutes minutes, Minutes.Approval approval) {
        auditLog.record(of(
                        minutes,
                        approval.round() == null
                                ? CouncilAuditEvents.MINUTES_APPROVED
                                : CouncilAuditEvents.MINUTES_CARRIED)
                .with("digest", minutes.digest())
                .with("approvedAt", approval.at().toString())
                .with("approvedBy", approval.by().toString()));
    }

    public void signed(Minutes minutes, Minutes.Signature signature) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_SIGNED)
                .with("signsAs", signature.as().name())
                .with("statement", signature.statement())
                .with("identityCheck", signature.identity().method().name())
                .with("provider", signature.identity().provider())
                .with("signedAt", signature.at().toString())
                .with("digest", minutes.digest()));
    }

    /**
     * @param checkpoint as it is printed in the PDF
     * @param spanish SHA-256 of the Spanish PDF, in hex
     */
    public void closed(Minutes minutes, String checkpoint, String spanish, String english) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_CLOSED)
                .with("checkpoint", checkpoint)
                .with("paper", spanish)
                .with("paperOfCopy", english));
    }

    public void wrongPassword(Minutes minutes) {
        auditLog.record(of(minutes, CouncilAuditEvents.MINUTES_SIGNATURE_REFUSED));
    }

    private static AuditEntry of(Minutes minutes, String event) {
        return AuditEntry.of(AuditStream.body(minutes.body()), event)
                .with("minutes", minutes.id().toString())
                .with("number", minutes.number());
    }

    private static @Nullable String text(@Nullable UUID id) {
        return id == null ? null : id.toString();
    }
}
