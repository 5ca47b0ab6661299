package org.hito.creation.importing;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.council.body.Bodies;
import org.hito.creation.phase.MilestoneDateValidator;
import org.hito.creation.phase.TeamOptions;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.organisation.register.ParticipantTaxIds;
import org.hito.platform.Permission;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.node.ObjectNode;

/** A director imports an initiative that began before Hito, and directs it from then on. */
@CommandRoute(
        name = "bring-in-initiative",
        summary = "Bring in an existing initiative in its current phase",
        page = "/initiatives/brought-in",
        operation = "arrival_bringIn",
        status = HttpStatus.CREATED,
        notice = "creation.arrival.done",
        back = "/initiatives")
@CommandForm(
        title = "creation.arrival.bring",
        lead = "creation.arrival.bring.lead",
        backLabel = "initiative.list.title",
        branching = true)
public class ImportInitiativeCommand implements FormCommand<None, Initiative> {

    private final ImportInitiative importInitiative;
    private final MilestoneDateValidator dates;
    private final Bodies bodies;
    private final TeamOptions team;
    private final People people;
    private final FormSubmission submission;
    private final ImportNameWarnings importNameWarnings;
    private final ParticipantTaxIds taxIds;
    private final RequestImportConfirmation requestImportConfirmation;

    ImportInitiativeCommand(
            ImportInitiative importInitiative,
            MilestoneDateValidator dates,
            Bodies bodies,
            TeamOptions team,
            People people,
            FormSubmission submission,
            ImportNameWarnings importNameWarnings,
            ParticipantTaxIds taxIds,
            RequestImportConfirmation requestImportConfirmation) {
        this.importInitiative = importInitiative;
        this.dates = dates;
        this.bodies = bodies;
        this.team = team;
        this.people = people;
        this.submission = submission;
        this.importNameWarnings = importNameWarnings;
        this.taxIds = taxIds;
        this.requestImportConfirmation = requestImportConfirmation;
    }

    @Override
    public Permission permission(None none) {
        return Permission.granted()
                .unless(!people.current().has(Role.DIRECTOR), () -> new NotAllowed("problem.not-a-director"));
    }

    @Override
    public FormPrefill prefill(None none) {
        return new FormPrefill(null, team.all());
    }

    @Override
    public Initiative execute(None none, FormInput input) {
        BringInInitiativeForm form = input.validate(BringInInitiativeForm.class, this::validate);
        importNameWarnings
                .warnings(input.data())
                .forEach(it -> PlausibilityWarnings.add(new ApiWarning("DOUBTFUL_NAME", it)));
        Initiative created = create(form, input);
        if (created.body() != null) {
            requestImportConfirmation.ask(created.id());
        }
        return created;
    }

    /** Does not ask the council. The caller checks the permission, and has the council asked in the same transaction. */
    public Initiative create(FormInput input) {
        return create(input.validate(BringInInitiativeForm.class, this::validate), input);
    }

    private Initiative create(BringInInitiativeForm form, FormInput input) {
        Registration registration = new Registration(
                form.name(),
                form.economicActivity(),
                form.activityName(),
                form.territory(),
                form.days(),
                bodies.communityCouncil().orElse(null),
                team.person(form.professional(), Role.PROFESSIONAL),
                team.person(form.secretary(), Role.SECRETARY),
                false);
        return importInitiative.execute(registration, people.current().id(), form, input.data());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, None none, Model model) {
        model.addAttribute("before", "creation/arrival-file :: offer");
        return standard;
    }

    @Override
    public Redirect redirect(None none, Initiative created, Redirect standard) {
        return standard.to("/initiatives/" + created.id() + "/arrival");
    }

    @Override
    public String location(Initiative created) {
        return "/api/initiatives/" + created.id();
    }

    /** The errors that these answers would be rejected with. Changes nothing. */
    public List<FieldError> errors(TaskForms.PreparedForm form, ObjectNode answers) {
        try {
            submission.accept(form.schema(), answers, form.initial(), null, this::validate);
            return List.of();
        } catch (FormInvalid invalid) {
            return invalid.fieldErrors();
        }
    }

    private List<FieldError> validate(Answers answers) {
        return Stream.concat(dateErrors(answers).stream(), taxIds.errors(answers, "actors").stream())
                .toList();
    }

    /**
     * Checks that past milestones are in order, and that future ones follow the order of any plan. A planned date may
     * already be overdue.
     */
    private List<FieldError> dateErrors(Answers answers) {
        List<FieldError> errors = new ArrayList<>(PastMilestoneDates.orderErrors(answers));
        SortedMap<Phase, LocalDate> planned = new TreeMap<>();
        Stream.of(Phase.values()).forEach(phase -> answers.day(planned(phase)).ifPresent(it -> planned.put(phase, it)));
        MilestonePlan plan = MilestonePlan.first(planned);
        planned.forEach((phase, day) -> errors.addAll(dates.outOfOrder(planned(phase), plan, phase, day, true)));
        return errors;
    }

    private static String planned(Phase phase) {
        return "planned" + phase.milestone();
    }
}
