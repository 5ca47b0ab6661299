package org.hito.creation.importing;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Redirect;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.MilestoneDateValidator;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The director corrects the phase and the past milestones of an imported initiative, until the council has confirmed them.
 * The earlier values stay in the audit log. An open vote is withdrawn and opened again with the corrected values.
 */
@CommandRoute(
        name = "correct-arrival",
        summary = "Correct the phase and past milestones of an initiative that was brought in",
        page = "/initiatives/{id}/arrival/correction",
        operation = "arrival_correct")
@CommandForm(title = "creation.arrival.correction", lead = "creation.arrival.correction.lead", branching = true)
public class CorrectInitiativeImport
        implements FormCommand<InitiativeImportContext, InitiativeImport>, Edit<InitiativeImportContext> {

    private static final String PHASE = "phase";

    private final InitiativeImportTable importTable;
    private final InitiativeAccess access;
    private final CorrectImportedPhase correctImportedPhase;
    private final ImportCorrections corrections;
    private final RequestImportConfirmation requestImportConfirmation;
    private final InitiativeRoundUpdater rounds;
    private final PastMilestoneDates pastMilestoneDates;
    private final MilestoneDateValidator dates;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Initiatives initiatives;

    CorrectInitiativeImport(
            InitiativeImportTable importTable,
            InitiativeAccess access,
            CorrectImportedPhase correctImportedPhase,
            ImportCorrections corrections,
            RequestImportConfirmation requestImportConfirmation,
            InitiativeRoundUpdater rounds,
            PastMilestoneDates pastMilestoneDates,
            MilestoneDateValidator dates,
            MessageSource texts,
            JsonMapper json,
            Initiatives initiatives) {
        this.importTable = importTable;
        this.access = access;
        this.correctImportedPhase = correctImportedPhase;
        this.corrections = corrections;
        this.requestImportConfirmation = requestImportConfirmation;
        this.rounds = rounds;
        this.pastMilestoneDates = pastMilestoneDates;
        this.dates = dates;
        this.texts = texts;
        this.json = json;
        this.initiatives = initiatives;
    }

    @Override
    public Permission permission(InitiativeImportContext subject) {
        return access.permission(subject.initiative(), TeamRole.DIRECTOR)
                .unless(subject.recorded() == null, InitiativeNotImported::new);
    }

    @Override
    public ChangeLog changes(InitiativeImportContext subject) {
        return ChangeLog.ofInitiative(
                subject.initiative().id(),
                SharedAuditEvents.INITIATIVE_STANDING_CORRECTED,
                SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED,
                SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED,
                CreationAuditEvents.EARLIER_MINUTES);
    }

    @Override
    public FormPrefill prefill(InitiativeImportContext subject) {
        Initiative initiative = subject.initiative();
        InitiativeImport initiativeImport = subject.arrival();
        ObjectNode data = json.createObjectNode();
        data.put(PHASE, Standing.of(initiativeImport.phase()).name());
        initiativeImport.passed().stream()
                .filter(it -> !it.undocumented())
                .forEach(it -> data.put(
                                "decided" + it.phase().milestone(), it.day().toString())
                        .put("decidedBy" + it.phase().milestone(), it.decidedBy()));
        if (initiativeImport.undocumented()) {
            data.put("undocumented", true);
        } else if (initiative.launchedOn() != null) {
            data.put("launchedOn", initiative.launchedOn().toString());
        }
        return new FormPrefill(
                data,
                Map.of(),
                null,
                // future milestones already have their planned dates
                Stream.of(Phase.values())
                        .filter(it -> !initiative.milestone(it).broughtIn())
                        .collect(Collectors.toMap(CorrectInitiativeImport::planned, it -> "=true")),
                correctImportedPhase
                        .permission(initiative)
                        .denial()
                        .map(it -> Map.of(
                                PHASE,
                                texts.getMessage(
                                        "creation.arrival.phase-stays", null, LocaleContextHolder.getLocale())))
                        .orElse(Map.of()));
    }

    /** No correction is possible once the council has confirmed the import, or while a session has it on its agenda. */
    @Override
    public Permission precondition(InitiativeImportContext subject) {
        Initiative initiative = subject.initiative();
        InitiativeImport initiativeImport = subject.arrival();
        return Permission.granted()
                .unless(
                        !initiativeImport.confirmation().canBeAsked()
                                && !(initiativeImport.item() != null
                                        && initiativeImport.confirmation() == InitiativeImport.Confirmation.ASKED
                                        && rounds.canBeTakenBack(initiativeImport.item())),
                        () -> new StateConflict("problem.arrival-confirmed"))
                .unless(
                        initiativeImport.passed().isEmpty()
                                && !correctImportedPhase.permission(initiative).isGranted(),
                        () -> new StateConflict("problem.arrival-nothing-passed"))
                // The correction opens the vote again.
                .and(
                        initiativeImport.confirmation() == InitiativeImport.Confirmation.ASKED
                                ? initiative.status().workPermission()
                                : Permission.granted());
    }

    @Override
    public InitiativeImport execute(InitiativeImportContext subject, FormInput input) {
        Initiative was = subject.initiative();
        UUID id = was.id();
        InitiativeImport before = subject.arrival();
        CorrectArrivalForm form = input.validate(CorrectArrivalForm.class, it -> wrongDays(it, was));
        boolean moves = form.phase().phase() != before.phase();
        initiatives.change(id, it -> {
            // Checked again under the lock, because the council may have been asked in the meantime.
            precondition(new InitiativeImportContext(it, arrival(id))).require();
            if (moves) {
                correctImportedPhase.change(it, form.days(it), form.passed(), form.launchedOn());
            } else {
                form.passed()
                        .forEach(now -> it.correctImportedMilestone(
                                now.phase(), now.day(), pastMilestoneDates.moment(now.day())));
                if (form.launchedOn() != null) {
                    it.correctImportedLaunch(form.launchedOn());
                }
            }
            return PassedMilestone.markUndocumented(it, form.passed());
        });
        boolean changed = corrections.record(id, before.passed(), form, moves ? null : was.launchedOn());
        if (moves) {
            correctImportedPhase.execute(id, before, form);
        } else if (!changed) {
            throw new BadInput("problem.nothing-corrected");
        }
        if (before.confirmation() == InitiativeImport.Confirmation.ASKED) {
            rounds.recall(Objects.requireNonNull(before.item()), form.grounds());
            requestImportConfirmation.ask(id);
        }
        return arrival(id);
    }

    @Override
    public Redirect redirect(InitiativeImportContext subject, InitiativeImport corrected, Redirect standard) {
        boolean confirmationRequested = corrected.confirmation() == InitiativeImport.Confirmation.ASKED;
        return standard.notice("creation.arrival.correction." + (confirmationRequested ? "asked" : "done"));
    }

    /** Checks that past milestones are in order, and that newly planned dates follow the order of the plan. */
    private List<FieldError> wrongDays(Answers answers, Initiative initiative) {
        List<FieldError> errors = new ArrayList<>(PastMilestoneDates.orderErrors(answers));
        Function<Phase, Optional<LocalDate>> enteredDay = phase -> answers.day(planned(phase));
        SortedMap<Phase, LocalDate> ahead = new TreeMap<>();
        Stream.of(Phase.values())
                .filter(it -> answers.day("decided" + it.milestone()).isEmpty())
                .forEach(it -> enteredDay
                        .apply(it)
                        .or(() -> Optional.of(initiative.milestone(it))
                                .filter(milestone -> !milestone.broughtIn())
                                .map(milestone -> milestone.planned()))
                        .ifPresent(day -> ahead.put(it, day)));
        MilestonePlan plan = MilestonePlan.first(ahead);
        ahead.forEach((phase, day) -> enteredDay
                .apply(phase)
                .ifPresent(it -> errors.addAll(dates.outOfOrder(planned(phase), plan, phase, day, false))));
        return errors;
    }

    private static String planned(Phase phase) {
        return "planned" + phase.milestone();
    }

    private InitiativeImport arrival(UUID id) {
        return importTable.of(id).orElseThrow(InitiativeNotImported::new);
    }
}
