package org.hito.firms.need;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.Standing;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional record what a firm said it needs, in a visit, a meeting or a call. */
@Component
public class RecordNeed implements StartForm {

    public static final String FORM = "record-need";

    /** Where the firm itself says it, who it is, where and when is known. */
    public static final FormPrefill OF_ITSELF = new FormPrefill(
            null, Map.of(), Map.of("reached", "=true", "firm", "=true", "source", "=true", "saidOn", "=true"));

    private static final String REACHED = "reached";
    private static final String FIRM = "firm";

    private final StartForms forms;
    private final NeedTable table;
    private final ActorRegister register;
    private final Organisations organisations;
    private final TeamAccess team;
    private final People people;
    private final NeedTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordNeed(
            StartForms forms,
            NeedTable table,
            ActorRegister register,
            Organisations organisations,
            TeamAccess team,
            People people,
            NeedTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.forms = forms;
        this.table = table;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
        this.people = people;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        team.mustRecord(initiative);
        List<FormOption> firms = firms(initiative);
        if (firms.isEmpty()) {
            throw new StateMoved("problem.no-firm-to-hear");
        }
        ObjectNode data = json.createObjectNode().put("saidOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms), Map.of(REACHED, "=true"));
    }

    /** Those that the register of the initiative names and that have not left. */
    public List<FormOption> firms(UUID initiative) {
        return register.of(initiative).stream()
                .filter(it -> it.actor().kind() == ActorKind.FIRM && it.standing() != Standing.LEFT)
                .map(it ->
                        new FormOption(it.organisation().toString(), it.actor().name()))
                .distinct()
                .toList();
    }

    /** @param firm that it begins with; what is none of the initiative is left aside */
    public TaskForms.Handed handed(UUID initiative, @Nullable String firm) {
        TaskForms.Handed handed = forms.handed(FORM, initiative);
        return handed.schema().field(FIRM).stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> it.value().equals(firm))
                .findFirst()
                .map(it -> handed.choosing(FIRM, it))
                .orElse(handed);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Need submitted(UUID initiative, SentForm sent) {
        team.mustRecord(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public Need submitted(UUID initiative, ObjectNode sent) {
        RecordNeedForm form = forms.accept(handed(initiative, null), sent, null, RecordNeedForm.class)
                .form();
        return keep(initiative, UUID.fromString(Objects.requireNonNull(form.firm())), form);
    }

    /** The firm is known, and so is where it said it if the form does not tell: in a call, or by itself. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Need keep(UUID initiative, UUID firm, RecordNeedForm form) {
        UUID person = currentActor.get().person();
        return keep(
                initiative,
                firm,
                Objects.requireNonNull(form.what()),
                form.area(),
                Objects.requireNonNullElse(form.source(), ofFirm(person) ? NeedSource.FIRM : NeedSource.CALL),
                Objects.requireNonNullElseGet(form.saidOn(), calendar::today),
                null);
    }

    /** By its link nobody is signed in. */
    private boolean ofFirm(@Nullable UUID person) {
        return person == null
                || people.find(person).filter(it -> it.organisation() != null).isPresent();
    }

    /** @param form of the phases that named it, or null */
    Need keep(
            UUID initiative,
            @Nullable UUID firm,
            String what,
            @Nullable NeedArea area,
            NeedSource source,
            LocalDate day,
            @Nullable String form) {
        Need made = new Need(
                UUID.randomUUID(),
                initiative,
                firm == null ? null : new Need.Firm(firm, organisations.name(firm)),
                what.strip(),
                area,
                source,
                day,
                currentActor.get().person(),
                clock.instant(),
                null);
        table.add(made, form);
        trail.recorded(made);
        return made;
    }
}
