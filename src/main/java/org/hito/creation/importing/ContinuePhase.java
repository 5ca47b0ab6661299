package org.hito.creation.importing;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.PhaseModels;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.migration.StepSkips;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command that skips the steps of a phase that an imported initiative completed before it came to Hito. The
 * director attaches an existing study, which the council receives instead of those steps' forms. Checks, consultations
 * and steps that a chamber of commerce added to the process are never skipped.
 */
@CommandRoute(
        name = "attach-study",
        summary = "Attach an existing study in place of the finished steps of a phase",
        page = "/initiatives/{id}/arrival/study",
        operation = "arrival_attachStudy",
        notice = "creation.arrival.study.done",
        back = "/initiatives/{id}")
@CommandForm(title = "creation.arrival.study", lead = "creation.arrival.study.lead")
public class ContinuePhase implements FormCommand<InitiativeImportContext, InitiativeImport> {

    private static final String LAST_STEP = "lastStep";

    private static final Set<String> STUDY_STEPS = Set.of(
            "UserTask_FormulateHypothesis",
            "UserTask_AssessEnvironment",
            "UserTask_IdentifyActors",
            "UserTask_ConveneActors",
            "UserTask_BenchmarkExperiences",
            "UserTask_RecordCommitments",
            "UserTask_DescribeBackground",
            "UserTask_CharacteriseCluster",
            "UserTask_IdentifyMarkets",
            "UserTask_IdentifyCriticalActivities",
            "UserTask_ValidateActivity",
            "Gateway_ActivityValidated",
            "UserTask_MapCluster",
            "UserTask_DefineVision",
            "UserTask_WriteNarrative",
            "UserTask_AssessInstitutions",
            "UserTask_SecureResources",
            "UserTask_DesignOrganisation",
            "UserTask_DefineGovernance",
            "UserTask_AlignInterests",
            "UserTask_PlanActions",
            "UserTask_PromoteInitiative",
            "UserTask_PrioritiseActivities",
            "UserTask_ScheduleActivities",
            "UserTask_PlanCommunication",
            "UserTask_LinkBeneficiaries");

    record Study(String lastStep, String study, LocalDate finishedOn, List<String> files) {}

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final StepSkips skips;
    private final FormEntries entries;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final AuditLog auditLog;
    private final MessageSource texts;

    ContinuePhase(
            InitiativeAccess access,
            Initiatives initiatives,
            StepSkips skips,
            FormEntries entries,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            Clock clock,
            AuditLog auditLog,
            MessageSource texts) {
        this.access = access;
        this.initiatives = initiatives;
        this.skips = skips;
        this.entries = entries;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.clock = clock;
        this.auditLog = auditLog;
        this.texts = texts;
    }

    @Override
    public Permission permission(InitiativeImportContext subject) {
        return access.permission(subject.initiative(), TeamRole.DIRECTOR)
                .unless(subject.recorded() == null, InitiativeNotImported::new)
                .and(subject.initiative().status().workPermission());
    }

    @Override
    public Permission precondition(InitiativeImportContext subject) {
        Initiative initiative = subject.initiative();
        boolean attached = entries.newest(initiative.id(), "attach-study").isPresent();
        return Permission.granted()
                .unless(attached || steps(subject).isEmpty(), () -> new StateConflict("problem.arrival-no-steps"));
    }

    /** Empty once the milestone of that phase has been submitted. */
    private List<StepSkips.SkippableStep> steps(InitiativeImportContext subject) {
        Phase phase = subject.arrival().phase();
        return phase == null || subject.initiative().milestone(phase).round() > 0
                ? List.of()
                : skips.ahead(
                        PhaseModels.process(phase), subject.initiative().id().toString(), STUDY_STEPS);
    }

    @Override
    public FormPrefill prefill(InitiativeImportContext subject) {
        return new FormPrefill(
                null,
                Map.of(
                        "steps",
                        steps(subject).stream()
                                .map(it -> new FormOption(it.element(), it.name()))
                                .toList()));
    }

    @Override
    public InitiativeImport execute(InitiativeImportContext subject, FormInput input) {
        InitiativeImport initiativeImport = subject.arrival();
        UUID id = initiatives.locked(initiativeImport.initiative()).id();
        LocalDate arrivedOn = calendar.dayOf(initiativeImport.broughtAt());
        Study study = input.validate(
                Study.class,
                answers -> answers
                        .day("finishedOn")
                        .filter(arrivedOn::isBefore)
                        .map(it -> FieldError.notAfter("finishedOn", arrivedOn))
                        .stream()
                        .toList());
        String process = PhaseModels.process(Objects.requireNonNull(initiativeImport.phase()));
        ObjectNode shown = input.data().deepCopy();
        shown.remove(LAST_STEP);
        entries.addImported(id, process, input.form().form(), shown, currentUser.person(), clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), CreationAuditEvents.STUDY_ATTACHED)
                .with("study", study.study())
                .with("day", study.finishedOn().toString())
                .evidence(input.evidence()));
        String grounds = texts.getMessage(
                "creation.arrival.study.waiver", new Object[] {study.study()}, LocaleContextHolder.getLocale());
        skips.skip(id, process, STUDY_STEPS, study.lastStep(), grounds);
        return initiativeImport;
    }
}
