package org.hito.creation.importing;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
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
                        ContinuePhase.EVENT,
                        WorkbookDecisionListener.ANNULMENT_APPLIED,
                        WorkbookDecisionListener.ANNULMENT_NOT_APPLIED,
                        WorkbookDecisionListener.ANNULMENT_REFUSED,
                        WorkbookDecisionListener.CONFIRMED,
                        WorkbookDecisionListener.REFUSED,
                        ImportQuestions.ANNULMENT_ASKED,
                        ImportQuestions.ASKED,
                        "initiative.arrival-confirmed",
                        "initiative.arrival-refused",
                        "initiative.brought-in",
                        "initiative.confirmation-asked",
                        "initiative.earlier-launch-corrected",
                        "initiative.earlier-milestone-corrected",
                        "initiative.earlier-milestone-open",
                        "initiative.earlier-minutes",
                        "initiative.milestone-brought-in",
                        "initiative.standing-corrected")
                .retainedAs(DECISIONS, "initiative.milestone-brought-in")
                .files(PageFiles.of("/initiatives/{id}/arrival", FILES))
                .evidence(FILES));
    }
}
