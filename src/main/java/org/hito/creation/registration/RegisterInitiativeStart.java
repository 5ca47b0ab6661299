package org.hito.creation.registration;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.creation.phase.DatesOfMilestones;
import org.hito.creation.phase.TeamOptions;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.MilestonePlan;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotAllowed;
import org.hito.platform.WorkingDays;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The form with which a director begins an initiative. */
@Component
public class RegisterInitiativeStart implements StartForm {

    private static final String FORM = "register-initiative";
    private static final int MONTHS_A_PHASE = 3;

    private final StartForms forms;
    private final RegisterInitiative registerInitiative;
    private final DatesOfMilestones dates;
    private final TeamOptions team;
    private final AroundInitiative around;
    private final People people;
    private final CommunityCalendar calendar;
    private final WorkingDays workingDays;
    private final JsonMapper json;

    RegisterInitiativeStart(
            StartForms forms,
            RegisterInitiative registerInitiative,
            DatesOfMilestones dates,
            TeamOptions team,
            AroundInitiative around,
            People people,
            CommunityCalendar calendar,
            WorkingDays workingDays,
            JsonMapper json) {
        this.forms = forms;
        this.registerInitiative = registerInitiative;
        this.dates = dates;
        this.team = team;
        this.around = around;
        this.people = people;
        this.calendar = calendar;
        this.workingDays = workingDays;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (!people.current().has(Role.DIRECTOR)) {
            throw new NotAllowed("problem.not-a-director");
        }
        ObjectNode data = json.createObjectNode();
        team.first(Role.PROFESSIONAL).ifPresent(it -> data.put("professional", it));
        team.first(Role.SECRETARY).ifPresent(it -> data.put("secretary", it));
        proposed().forEach((phase, day) -> data.put(field(phase), day.toString()));
        return new FormPrefill(data, team.all());
    }

    /** Milestones at an even pace, on working days, for the director to move. */
    private SortedMap<Phase, LocalDate> proposed() {
        SortedMap<Phase, LocalDate> days = new TreeMap<>();
        LocalDate today = calendar.today();
        for (Phase phase : Phase.values()) {
            LocalDate day = today.plusMonths((long) MONTHS_A_PHASE * (days.size() + 1));
            days.put(phase, workingDays.plus(day.minusDays(1), 1));
        }
        return days;
    }

    /** The form as it is handed out to the acting person. */
    public TaskForms.Handed handed() {
        return forms.handed(FORM, null);
    }

    /** The same of what a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Initiative submitted(SentForm sent) {
        handed();
        return submitted(forms.data(FORM, sent), false);
    }

    /** Holds what was sent against the form and begins the initiative; the acting person directs it. */
    @Transactional
    public Initiative submitted(ObjectNode sent, boolean demo) {
        StartForms.Filled<RegisterInitiativeForm> filled =
                forms.accept(handed(), sent, null, RegisterInitiativeForm.class, this::wrongDates);
        RegisterInitiativeForm form = filled.form();
        Registration registration = new Registration(
                form.name(),
                form.economicActivity(),
                form.activityName(),
                form.territory(),
                form.planned(),
                around.council(),
                around.member(form.professional(), Role.PROFESSIONAL),
                around.member(form.secretary(), Role.SECRETARY),
                demo);
        return registerInitiative.execute(
                registration, people.current().id(), filled.handed().form(), filled.data());
    }

    /** The same policy as when a date is changed later; of two that are out of order the later one is refused. */
    private List<FieldError> wrongDates(Answers answers) {
        SortedMap<Phase, LocalDate> planned = new TreeMap<>();
        for (Phase phase : Phase.values()) {
            answers.day(field(phase)).ifPresent(it -> planned.put(phase, it));
        }
        MilestonePlan plan = MilestonePlan.first(planned);
        List<FieldError> errors = new ArrayList<>();
        planned.forEach((phase, day) -> errors.addAll(dates.refusals(field(phase), plan, phase, day, true)));
        return errors;
    }

    private static String field(Phase phase) {
        return "planned" + phase.milestone();
    }
}
