package org.hito.creation.registration;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.creation.phase.MilestoneDateValidator;
import org.hito.creation.phase.TeamOptions;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.initiative.schedule.MilestonePlan;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.problem.NotAllowed;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A director registers an initiative, and directs it from then on. */
@CommandRoute(
        name = "register-initiative",
        summary = "Register an initiative",
        page = "/initiatives/new",
        api = "POST /api/initiatives",
        operation = "initiative_register",
        status = HttpStatus.CREATED,
        notice = "creation.register.done")
@CommandForm(
        title = "creation.register.title",
        lead = "creation.register.lead",
        button = "creation.register.do",
        backLabel = "initiative.list.title",
        branching = true)
public class RegisterInitiativeCommand
        implements FormCommand<RegisterInitiativeCommand.Origin, Initiative>,
                SubjectLoader<RegisterInitiativeCommand.Origin> {

    /** @param demo whether the new initiative belongs to the demonstration */
    public record Origin(boolean demo) {}

    private static final String DEMO = "demo";
    private static final int MONTHS_A_PHASE = 3;

    private final RegisterInitiative registerInitiative;
    private final MilestoneDateValidator dates;
    private final TeamOptions team;
    private final Bodies bodies;
    private final People people;
    private final CommunityCalendar calendar;
    private final WorkingDays workingDays;
    private final JsonMapper json;

    RegisterInitiativeCommand(
            RegisterInitiative registerInitiative,
            MilestoneDateValidator dates,
            TeamOptions team,
            Bodies bodies,
            People people,
            CommunityCalendar calendar,
            WorkingDays workingDays,
            JsonMapper json) {
        this.registerInitiative = registerInitiative;
        this.dates = dates;
        this.team = team;
        this.bodies = bodies;
        this.people = people;
        this.calendar = calendar;
        this.workingDays = workingDays;
        this.json = json;
    }

    /** The target for an initiative of the demonstration. No route has this path variable, so no request can set it. */
    public static Target demonstration() {
        return Target.NONE.with(DEMO, true);
    }

    @Override
    public Origin find(Target target) {
        return new Origin(Boolean.parseBoolean(target.text(DEMO)));
    }

    @Override
    public String page(Origin origin) {
        return "/initiatives";
    }

    @Override
    public Permission permission(Origin origin) {
        return Permission.granted()
                .unless(!people.current().has(Role.DIRECTOR), () -> new NotAllowed("problem.not-a-director"));
    }

    @Override
    public FormPrefill prefill(Origin origin) {
        ObjectNode data = json.createObjectNode();
        proposed().forEach((phase, day) -> data.put(field(phase), day.toString()));
        return new FormPrefill(data, team.all());
    }

    /** Proposes evenly spaced milestone dates on working days, for the director to adjust. */
    private SortedMap<Phase, LocalDate> proposed() {
        SortedMap<Phase, LocalDate> days = new TreeMap<>();
        LocalDate today = calendar.today();
        for (Phase phase : Phase.values()) {
            LocalDate day = today.plusMonths((long) MONTHS_A_PHASE * (days.size() + 1));
            days.put(phase, workingDays.plus(day.minusDays(1), 1));
        }
        return days;
    }

    @Override
    public Initiative execute(Origin origin, FormInput input) {
        RegisterInitiativeForm form = input.validate(RegisterInitiativeForm.class, this::wrongDates);
        Registration registration = new Registration(
                form.name(),
                form.economicActivity(),
                form.activityName(),
                form.territory(),
                form.planned(),
                bodies.communityCouncil().orElse(null),
                team.person(form.professional(), Role.PROFESSIONAL),
                team.person(form.secretary(), Role.SECRETARY),
                origin.demo());
        return registerInitiative.execute(
                registration, people.current().id(), input.form().form(), input.data());
    }

    /** Applies the same rules as for later date changes. Of two dates out of order, the later milestone's is rejected. */
    private List<FieldError> wrongDates(Answers answers) {
        SortedMap<Phase, LocalDate> planned = new TreeMap<>();
        for (Phase phase : Phase.values()) {
            answers.day(field(phase)).ifPresent(it -> planned.put(phase, it));
        }
        MilestonePlan plan = MilestonePlan.first(planned);
        List<FieldError> errors = new ArrayList<>();
        planned.forEach((phase, day) -> errors.addAll(dates.errors(field(phase), plan, phase, day, true)));
        return errors;
    }

    private static String field(Phase phase) {
        return "planned" + phase.milestone();
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Origin origin, Model model) {
        model.addAttribute("before", "creation/arrival-file :: existing");
        return standard;
    }

    @Override
    public Redirect redirect(Origin origin, Initiative created, Redirect standard) {
        return standard.to("/initiatives/" + created.id());
    }

    @Override
    public String location(Initiative created) {
        return "/api/initiatives/" + created.id();
    }
}
