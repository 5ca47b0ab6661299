package org.hito.operation.outreach;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.AddRecord;
import org.hito.register.Register;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The team of an initiative records what it communicated to which audience. */
@CommandRoute(
        name = "record-communication",
        summary = "Record a communication to an audience",
        page = "/initiatives/{id}/communications/new",
        api = "POST /api/initiatives/{id}/communications",
        operation = "communication_record",
        status = HttpStatus.CREATED,
        notice = "outreach.recorded",
        back = "/initiatives/{id}/communications")
@CommandForm(title = "outreach.record", lead = "outreach.record.lead")
@LocksInitiative
public class RecordCommunication extends AddRecord<Initiative, Communication> implements SubjectLoader<Initiative> {

    private final Communications communications;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;
    private final InitiativeAccess initiatives;

    RecordCommunication(
            Register<Communication> register,
            Communications communications,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json,
            InitiativeAccess initiatives) {
        super(register, initiative -> Map.of("initiative", initiative.id()));
        this.communications = communications;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
        this.initiatives = initiatives;
    }

    /** Unlike with other forms of an initiative, a request that names no initiative is answered with 404. */
    @Override
    public Initiative find(Target target) {
        return initiatives.visible(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative initiative) {
        return "/initiatives/" + initiative.id();
    }

    @Override
    public String title(Initiative initiative) {
        return initiative.name();
    }

    @Override
    public UUID initiative(Initiative initiative) {
        return initiative.id();
    }

    /** Starts with the next planned communication. */
    @Override
    public FormPrefill prefill(Initiative initiative) {
        return FormPrefill.of(communications.planned(initiative.id()).stream()
                .findFirst()
                .map(this::known)
                .orElseGet(json::createObjectNode)
                .put("day", calendar.today().toString()));
    }

    /** The link can name an audience. The form then starts with what is planned for that audience. */
    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm preparedForm, Initiative initiative, Target target) {
        String audience = target.parameter("audience");
        return communications.planned(initiative.id()).stream()
                .filter(it -> it.audience().name().equals(audience))
                .findFirst()
                .map(it -> preparedForm.about(
                        it.audience().name(),
                        known(it).put("day", calendar.today().toString())))
                .orElse(preparedForm);
    }

    private ObjectNode known(PlannedCommunication it) {
        ObjectNode data =
                json.createObjectNode().put("audience", it.audience().name()).put("told", it.message());
        ArrayNode means = data.putArray("means");
        it.means().forEach(one -> means.add(one.name()));
        return data;
    }

    @Override
    protected void complete(ObjectNode columns, Initiative initiative, FormInput input) {
        columns.put("recorded_by", currentUser.person().toString())
                .put("recorded_at", clock.instant().toString());
    }

    /** The entry is written by hand, because its released field {@code id} is a reserved name. */
    @Override
    protected AuditEntry entry(Communication made, FormInput input) {
        return super.entry(made, input)
                .with("id", made.id().toString())
                .with("audience", made.audience().name())
                .with("told", made.told())
                .with("day", made.onDay().toString())
                .with("reach", made.reach())
                .with("means", made.means().stream().map(Enum::name).toList())
                .with("documents", made.material())
                .with("recordedAt", made.recordedAt().toString())
                .evidence(input.evidence());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Initiative initiative, Model model) {
        return standard.about(null);
    }

    @Override
    public String location(Communication made) {
        return "/api/initiatives/" + made.initiative() + "/communications";
    }
}
