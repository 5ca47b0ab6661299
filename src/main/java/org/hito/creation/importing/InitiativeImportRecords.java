package org.hito.creation.importing;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.creation.CreationAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares how the import of an initiative that began before Hito is audited and retained, and where the attached
 * minutes of its earlier milestones are shown.
 */
@Component
class InitiativeImportRecords implements RecordDeclaration {

    private static final String FILES = "SELECT initiative AS id, initiative, files FROM creation_arrival_milestone";

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("arrival", "creation_arrival")
                .notCompared(
                        "the imported answers and earlier minutes of an initiative that was brought in, and which of its milestones were not documented",
                        "They were made outside Hito. The initiative and its milestones are compared.")
                .parts("creation_arrival_milestone", "creation_arrival_import")
                .readableBy(READERS)
                .events(
                        CreationAuditEvents.STUDY_ATTACHED,
                        CreationAuditEvents.PAST_ANNULMENT_APPLIED,
                        CreationAuditEvents.PAST_ANNULMENT_NOT_APPLIED,
                        CreationAuditEvents.PAST_ANNULMENT_REFUSED,
                        CreationAuditEvents.PAST_CONFIRMED,
                        CreationAuditEvents.PAST_REFUSED,
                        CreationAuditEvents.PAST_ANNULMENT_ASKED,
                        CreationAuditEvents.PAST_CONFIRMATION_ASKED,
                        CreationAuditEvents.ARRIVAL_CONFIRMED,
                        CreationAuditEvents.ARRIVAL_REFUSED,
                        CreationAuditEvents.INITIATIVE_BROUGHT_IN,
                        SharedAuditEvents.INITIATIVE_CONFIRMATION_ASKED,
                        SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED,
                        SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED,
                        SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_OPEN,
                        CreationAuditEvents.EARLIER_MINUTES,
                        SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN,
                        SharedAuditEvents.INITIATIVE_STANDING_CORRECTED)
                .retainedAs(DECISIONS, SharedAuditEvents.INITIATIVE_MILESTONE_BROUGHT_IN)
                .files(PageFiles.of("/initiatives/{id}/arrival", FILES))
                .evidence(FILES));
    }
}
