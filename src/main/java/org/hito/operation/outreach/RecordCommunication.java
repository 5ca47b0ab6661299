package org.hito.operation.outreach;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The form with which the team of an initiative records what it told whom. */
@Component
public class RecordCommunication implements StartForm {

    private static final String FORM = "record-communication";

    private final StartForms forms;
    private final TeamAccess access;
    private final Communications communications;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    RecordCommunication(
            StartForms forms,
            TeamAccess access,
            Communications communications,
            Trail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        this.forms = forms;
        this.access = access;
        this.communications = communications;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** Begins with what the plan asks for next. @param initiative that tells it */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        access.mustRecord(initiative);
        return FormPrefill.of(communications.planned(initiative).stream()
                .findFirst()
                .map(this::known)
                .orElseGet(json::createObjectNode)
                .put("day", calendar.today().toString()));
    }

    /** The same beginning with what is planned for another audience. */
    public TaskForms.Handed handed(UUID initiative, @Nullable String audience) {
        TaskForms.Handed handed = handed(initiative);
        return communications.planned(initiative).stream()
                .filter(it -> it.audience().name().equals(audience))
                .findFirst()
                .map(it -> handed.about(
                        it.audience().name(),
                        known(it).put("day", calendar.today().toString())))
                .orElse(handed);
    }

    private ObjectNode known(PlannedCommunication it) {
        ObjectNode data =
                json.createObjectNode().put("audience", it.audience().name()).put("told", it.message());
        ArrayNode means = data.putArray("means");
        it.means().forEach(one -> means.add(one.name()));
        return data;
    }

    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Communication submitted(UUID initiative, SentForm sent) {
        access.mustRecord(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public Communication submitted(UUID initiative, ObjectNode sent) {
        var filled = forms.accept(
                handed(initiative),
                sent,
                initiative,
                RecordCommunicationForm.class,
                answers -> answers.notAhead("day", calendar));
        RecordCommunicationForm form = filled.form();
        Communication made = new Communication(
                UUID.randomUUID(),
                initiative,
                form.audience(),
                form.means(),
                form.told().strip(),
                form.day(),
                form.reach(),
                Objects.requireNonNullElse(form.material(), List.of()),
                currentActor.person(),
                clock.instant());
        communications.add(made);
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "operation.communicated")
                .with("id", made.id().toString())
                .with("audience", made.audience().name())
                .with("told", made.told())
                .with("day", made.onDay().toString())
                .with("reach", made.reach())
                .with("means", made.means().stream().map(Enum::name).toList())
                .with("documents", made.material())
                .with("recordedAt", made.recordedAt().toString())
                .evidence(filled.evidence()));
        return made;
    }
}
