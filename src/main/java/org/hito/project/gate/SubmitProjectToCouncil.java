package org.hito.project.gate;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.matter.OpenItem;
import org.hito.initiative.Initiative;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.problem.StateConflict;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.document.ProjectSheetContent;
import org.hito.project.document.ProjectSheetDraft;
import org.hito.project.document.ProjectSheetText;
import org.hito.project.register.Partner;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectSheet;
import org.hito.project.register.ProjectSheets;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Submits a large ("macro") project to the promoter council: freezes the project's description and asks the council to
 * release its money.
 */
@Component
class SubmitProjectToCouncil {

    private final ProjectSheetContent content;
    private final ProjectSheets sheets;
    private final ProjectSheetText text;
    private final OpenItem openItem;
    private final AuditLog auditLog;
    private final Clock clock;

    SubmitProjectToCouncil(
            ProjectSheetContent content,
            ProjectSheets sheets,
            ProjectSheetText text,
            OpenItem openItem,
            AuditLog auditLog,
            Clock clock) {
        this.content = content;
        this.sheets = sheets;
        this.text = text;
        this.openItem = openItem;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Returns the id of the matter opened in the council. */
    @Transactional(propagation = Propagation.MANDATORY)
    UUID execute(Project project, Initiative initiative) {
        UUID body = initiative.body();
        if (body == null) {
            throw new StateConflict("problem.no-deciding-body");
        }
        List<ProjectSheet> earlier = sheets.of(project.id());
        ProjectSheetDraft draft = ProjectSheetDraft.of(project, earlier.size() + 1, content.of(project));
        int submission =
                1 + (int) earlier.stream().filter(it -> it.item() != null).count();
        UUID item = openItem.execute(new Question(
                body,
                MatterType.PROJECT,
                initiative.id(),
                project.id(),
                submission,
                text.title(project),
                text.of(project),
                List.of(new ItemDocument(text.sheetName(draft), draft.href(), draft.sha256())),
                parties(project),
                initiative.directing()));
        ProjectSheet sheet = draft.asked(body, item, null, clock.instant());
        sheets.freeze(sheet);
        List<String> warnings =
                content.warnings(sheet.content()).stream().map(Enum::name).toList();
        auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.BEFORE_COUNCIL)
                .with("gate", project.gate().name())
                .with("item", item.toString())
                .with("warnings", warnings.isEmpty() ? null : warnings)
                .with("sha256", draft.sha256()));
        return item;
    }

    /** Returns the firms that benefit. Their seats are proposed for recusal. */
    private static List<String> parties(Project project) {
        return project.partners().stream()
                .filter(it -> it.kind() == ActorKind.FIRM)
                .map(Partner::name)
                .toList();
    }
}
