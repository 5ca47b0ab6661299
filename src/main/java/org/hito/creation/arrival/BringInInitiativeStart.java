package org.hito.creation.arrival;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.DatesOfMilestones;
import org.hito.creation.phase.TeamOptions;
import org.hito.creation.registration.AroundInitiative;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.MilestonePlan;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.platform.NotAllowed;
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

/** The form with which a director brings in an initiative that lives already. */
@Component
public class BringInInitiativeStart implements StartForm {

    private static final String FORM = "bring-in-initiative";

    private final StartForms forms;
    private final BringIn bringIn;
    private final DatesOfMilestones dates;
    private final AroundInitiative around;
    private final TeamOptions team;
    private final People people;
    private final JsonMapper json;

    BringInInitiativeStart(
            StartForms forms,
            BringIn bringIn,
            DatesOfMilestones dates,
            AroundInitiative around,
            TeamOptions team,
            People people,
            JsonMapper json) {
        this.forms = forms;
        this.bringIn = bringIn;
        this.dates = dates;
        this.around = around;
        this.team = team;
        this.people = people;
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
        return new FormPrefill(data, team.all());
    }

    /** The form as it is handed out to the acting person. */
    public TaskForms.Handed handed() {
        return forms.handed(FORM, null);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Initiative submitted(SentForm sent) {
        handed();
        return submitted(forms.data(FORM, sent));
    }

    /** Holds what was sent against the form and brings the initiative in; the acting person directs it. */
    @Transactional
    public Initiative submitted(ObjectNode sent) {
        StartForms.Filled<BringInInitiativeForm> filled =
                forms.accept(handed(), sent, null, BringInInitiativeForm.class, this::wrongDays);
        BringInInitiativeForm form = filled.form();
        Registration registration = new Registration(
                form.name(),
                form.economicActivity(),
                form.activityName(),
                form.territory(),
                form.days(),
                around.council(),
                around.member(form.professional(), Role.PROFESSIONAL),
                around.member(form.secretary(), Role.SECRETARY),
                false);
        return bringIn.execute(registration, people.current().id(), form, filled.data());
    }

    /** Everything that keeps these answers from being taken; nothing is changed. */
    List<FieldError> wrong(ObjectNode answers) {
        try {
            forms.accept(handed(), answers, null, BringInInitiativeForm.class, this::wrongDays);
            return List.of();
        } catch (FormInvalid invalid) {
            return invalid.fieldErrors();
        }
    }

    /** What lies behind happened in its order; what lies ahead keeps the order of every plan, and may be late already. */
    private List<FieldError> wrongDays(Answers answers) {
        List<FieldError> errors = new ArrayList<>(PassedDays.wrong(answers));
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
