package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditEntry;
import org.hito.firms.event.EncounterChange.ChangedAnswer;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about firm events. */
@Component
class EncounterTrail {

    static final String FIRM = "organisation";

    private final AuditLog auditLog;

    EncounterTrail(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void convened(Encounter it, int guests) {
        auditLog.record(about(it, "business.encounter-convened")
                .with("kind", it.kind().name())
                .with("firstDay", it.firstDay().toString())
                .with("lastDay", it.lastDay().toString())
                .with("guests", guests)
                .with("purpose", it.purpose())
                .with("place", it.place())
                .with("agenda", it.agenda())
                .with("rules", it.rules() == null || it.rules().isBlank() ? null : it.rules()));
    }

    /** @param told the changed result's id and current terms */
    void changed(Encounter it, EncounterChange change, Map<String, @Nullable Object> told) {
        AuditEntry entry = about(it, event(change)).with("what", change.name());
        for (ChangedAnswer answer : change.answers()) {
            entry = entry.changed(answer.key(), answer.before(), answer.after());
        }
        for (Map.Entry<String, @Nullable Object> one : told.entrySet()) {
            entry = entry.with(one.getKey(), one.getValue());
        }
        auditLog.record(entry.with("grounds", change.grounds()));
    }

    private static String event(EncounterChange change) {
        return switch (change.about()) {
            case ENCOUNTER -> "business.encounter-changed";
            case CONTACT -> change.removed() ? "business.contact-removed" : "business.contact-corrected";
            case DEAL -> change.removed() ? "business.deal-removed" : "business.deal-corrected";
        };
    }

    void invited(Encounter it, List<Guest> guests) {
        auditLog.record(about(it, "business.firms-invited")
                .with("guests", guests.size())
                .with("firms", guests.stream().map(guest -> guest.firm().name()).toList()));
    }

    void answered(Encounter it, Need.Firm firm, GuestAnswer answer) {
        auditLog.record(
                about(it, answer == GuestAnswer.YES ? "business.invitation-accepted" : "business.invitation-declined")
                        .with("firm", firm.name())
                        .with(FIRM, firm.id().toString()));
    }

    void takenOff(Encounter it, Need.Firm firm, String grounds) {
        auditLog.record(about(it, "business.guest-taken-off")
                .with("firm", firm.name())
                .with(FIRM, firm.id().toString())
                .with("grounds", grounds));
    }

    void planned(Encounter it, int meetings) {
        auditLog.record(about(it, "business.meetings-planned").with("meetings", meetings));
    }

    void seen(Encounter it, int firms) {
        auditLog.record(about(it, "business.guests-seen").with("firms", firms));
    }

    void concluded(Encounter it, EncounterStatus status, String summary) {
        auditLog.record(about(
                        it,
                        status == EncounterStatus.TOOK_PLACE
                                ? "business.encounter-concluded"
                                : "business.encounter-called-off")
                .with("summary", summary));
    }

    private static AuditEntry about(Encounter it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("encounter", it.id().toString())
                .with("name", it.name());
    }
}
