package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEventChange.ChangedAnswer;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about firm events. */
@Component
class FirmEventAuditWriter {

    static final String FIRM = "organisation";

    private final AuditLog auditLog;

    FirmEventAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void created(FirmEvent it, int guests) {
        auditLog.record(about(it, it.open() ? FirmAuditEvents.ENCOUNTER_CONVENED : FirmAuditEvents.ENCOUNTER_RECORDED)
                .with("kind", it.kind().name())
                .with("firstDay", it.firstDay().toString())
                .with("lastDay", it.lastDay().toString())
                .with("guests", guests)
                .with("purpose", it.purpose())
                .with("place", it.place())
                .with("agenda", it.agenda())
                .with("rules", it.rules() == null || it.rules().isBlank() ? null : it.rules()));
    }

    /** @param details the changed result's id and current terms */
    void changed(FirmEvent it, FirmEventChange change, Map<String, @Nullable Object> details) {
        AuditEntry entry = about(it, event(change)).with("what", change.name());
        for (ChangedAnswer answer : change.answers()) {
            entry = entry.changed(answer.key(), answer.before(), answer.after());
        }
        for (Map.Entry<String, @Nullable Object> one : details.entrySet()) {
            entry = entry.with(one.getKey(), one.getValue());
        }
        auditLog.record(entry.with("grounds", change.grounds()));
    }

    private static String event(FirmEventChange change) {
        return switch (change.about()) {
            case ENCOUNTER -> FirmAuditEvents.ENCOUNTER_CHANGED;
            case CONTACT -> change.removed() ? FirmAuditEvents.CONTACT_REMOVED : FirmAuditEvents.CONTACT_CORRECTED;
            case DEAL -> change.removed() ? FirmAuditEvents.DEAL_REMOVED : FirmAuditEvents.DEAL_CORRECTED;
        };
    }

    void invited(FirmEvent it, List<Guest> guests) {
        auditLog.record(about(it, FirmAuditEvents.FIRMS_INVITED)
                .with("guests", guests.size())
                .with("firms", guests.stream().map(guest -> guest.firm().name()).toList()));
    }

    void answered(FirmEvent it, Need.Firm firm, GuestAnswer answer) {
        auditLog.record(about(
                        it,
                        answer == GuestAnswer.YES
                                ? FirmAuditEvents.INVITATION_ACCEPTED
                                : FirmAuditEvents.INVITATION_DECLINED)
                .with("firm", firm.name())
                .with(FIRM, firm.id().toString()));
    }

    void guestRemoved(FirmEvent it, Need.Firm firm, String grounds) {
        auditLog.record(about(it, FirmAuditEvents.GUEST_TAKEN_OFF)
                .with("firm", firm.name())
                .with(FIRM, firm.id().toString())
                .with("grounds", grounds));
    }

    void planned(FirmEvent it, int meetings) {
        auditLog.record(about(it, FirmAuditEvents.MEETINGS_PLANNED).with("meetings", meetings));
    }

    void checkedIn(FirmEvent it, int firms) {
        auditLog.record(about(it, FirmAuditEvents.GUESTS_SEEN).with("firms", firms));
    }

    void concluded(FirmEvent it, FirmEventStatus status, String summary) {
        auditLog.record(about(
                        it,
                        status == FirmEventStatus.TOOK_PLACE
                                ? FirmAuditEvents.ENCOUNTER_CONCLUDED
                                : FirmAuditEvents.ENCOUNTER_CALLED_OFF)
                .with("summary", summary));
    }

    private static AuditEntry about(FirmEvent it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("encounter", it.id().toString())
                .with("name", it.name());
    }
}
