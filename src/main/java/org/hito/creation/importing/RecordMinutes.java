package org.hito.creation.importing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.creation.CreationAuditEvents;
import org.hito.form.FormOption;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Attaches the council's minutes to a milestone that was decided before the initiative was imported. Files that were added
 * earlier remain.
 */
@CommandRoute(
        name = "record-minutes",
        summary = "Add minutes and their files to a milestone that was decided elsewhere",
        page = "/initiatives/{id}/arrival/minutes",
        operation = "arrival_minutes",
        notice = "creation.arrival.minutes.done")
@CommandForm(title = "creation.arrival.minutes", lead = "creation.arrival.minutes.lead")
public class RecordMinutes implements FormCommand<InitiativeImportContext, PassedMilestone> {

    private final InitiativeImportTable importTable;
    private final InitiativeAccess access;
    private final AuditLog auditLog;
    private final MessageSource texts;
    private final JsonMapper json;

    RecordMinutes(
            InitiativeImportTable importTable,
            InitiativeAccess access,
            AuditLog auditLog,
            MessageSource texts,
            JsonMapper json) {
        this.importTable = importTable;
        this.access = access;
        this.auditLog = auditLog;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public Permission permission(InitiativeImportContext subject) {
        InitiativeImport initiativeImport = subject.recorded();
        return access.permission(subject.initiative(), TeamRole.DIRECTOR)
                .unless(initiativeImport == null, InitiativeNotImported::new)
                .unless(
                        initiativeImport != null && initiativeImport.passed().isEmpty(),
                        () -> new StateConflict("problem.arrival-nothing-passed"));
    }

    @Override
    public FormPrefill prefill(InitiativeImportContext subject) {
        List<PassedMilestone> passed = subject.arrival().passed().stream()
                .filter(it -> !it.undocumented())
                .toList();
        ObjectNode data = json.createObjectNode();
        passed.stream()
                .filter(it -> it.files().isEmpty())
                .findFirst()
                .or(() -> passed.stream().findFirst())
                .ifPresent(it -> {
                    data.put("milestone", it.phase().name()).put("decidedBy", it.decidedBy());
                    if (it.minutes() != null) {
                        data.put("minutes", it.minutes());
                    }
                });
        return new FormPrefill(
                data,
                Map.of(
                        "passed",
                        passed.stream()
                                .map(it -> new FormOption(
                                        it.phase().name(),
                                        text(
                                                "creation.milestone",
                                                it.phase().number(),
                                                text("creation.milestone." + it.phase()))))
                                .toList()));
    }

    @Override
    public PassedMilestone execute(InitiativeImportContext subject, FormInput input) {
        UUID id = subject.initiative().id();
        RecordMinutesForm form = input.validate(RecordMinutesForm.class);
        PassedMilestone before = subject.arrival().passed().stream()
                .filter(it -> it.phase() == form.milestone())
                .findFirst()
                .orElseThrow(InitiativeNotImported::new);
        Set<String> files = new LinkedHashSet<>(before.files());
        files.addAll(form.files() == null ? List.of() : form.files());
        PassedMilestone after = new PassedMilestone(
                before.phase(),
                before.day(),
                form.decidedBy().strip(),
                form.minutes().strip(),
                List.copyOf(files),
                before.undocumented());
        importTable.saveMilestone(id, after);
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), CreationAuditEvents.EARLIER_MINUTES)
                .with("milestone", after.phase().milestone())
                .with("decidedBy", after.decidedBy())
                .with("minutes", after.minutes())
                .with("evidence", input.evidence()));
        return after;
    }

    private String text(String key, Object... arguments) {
        return texts.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
