package org.hito.firms.need;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.firms.FirmCandidates;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.Standing;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records what a firm said it needs, in a visit, a meeting or a call. */
@Order(1)
@CommandRoute(
        name = RecordNeed.FORM,
        summary = "Record what a firm needs",
        page = "/initiatives/{id}/needs/new",
        api = "POST /api/initiatives/{id}/needs",
        operation = "need_record",
        status = HttpStatus.CREATED,
        notice = "business.need.recorded",
        back = "/initiatives/{id}/needs")
@CommandForm(title = "business.need.record")
public class RecordNeed implements FormCommand<Initiative, Need> {

    public static final String FORM = "record-need";

    /** Hides the firm, the source and the date, which are known when the firm itself states a need. */
    public static final FormPrefill OF_ITSELF = new FormPrefill(
            null, Map.of(), Map.of("reached", "=true", "firm", "=true", "source", "=true", "saidOn", "=true"));

    private static final String REACHED = "reached";
    private static final String FIRM = "firm";

    private final NeedTable table;
    private final ParticipantRegister register;
    private final Organisations organisations;
    private final TeamAccess team;
    private final People people;
    private final NeedAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordNeed(
            NeedTable table,
            ParticipantRegister register,
            Organisations organisations,
            TeamAccess team,
            People people,
            NeedAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
        this.people = people;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    /** @param firms the result of {@link #firms} */
    public Permission hasCandidates(List<FormOption> firms) {
        return candidates(firms).permission();
    }

    private static FirmCandidates candidates(List<FormOption> firms) {
        return FirmCandidates.of(firms, "problem.no-firm-to-hear");
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        List<FormOption> firms = candidates(firms(initiative.id())).requireAny();
        ObjectNode data = json.createObjectNode().put("saidOn", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms), Map.of(REACHED, "=true"));
    }

    @Override
    public TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, Initiative initiative, Target target) {
        return form.choosingIfOffered(FIRM, target.parameter(FIRM));
    }

    @Override
    public Need execute(Initiative initiative, FormInput input) {
        RecordNeedForm form = input.validate(RecordNeedForm.class);
        return keep(initiative.id(), UUID.fromString(Objects.requireNonNull(form.firm())), form);
    }

    @Override
    public Redirect redirect(Initiative initiative, Need need, Redirect standard) {
        return standard.to("/needs/" + need.id());
    }

    @Override
    public String location(Need need) {
        return "/api/needs/" + need.id();
    }

    /** The firms in the initiative's register that have not left. */
    public List<FormOption> firms(UUID initiative) {
        return register.of(initiative).stream()
                .filter(it -> it.actor().kind() == ActorKind.FIRM && it.standing() != Standing.LEFT)
                .map(it ->
                        new FormOption(it.organisation().toString(), it.actor().name()))
                .distinct()
                .toList();
    }

    /** Stores the need of a known firm. If the form names no source, it is a call or the firm itself. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Need keep(UUID initiative, UUID firm, RecordNeedForm form) {
        UUID person = currentUser.get().person();
        return keep(
                initiative,
                firm,
                Objects.requireNonNull(form.what()),
                form.area(),
                Objects.requireNonNullElse(form.source(), ofFirm(person) ? NeedSource.FIRM : NeedSource.CALL),
                Objects.requireNonNullElseGet(form.saidOn(), calendar::today),
                null);
    }

    /** Nobody is signed in when a firm answers through its link. */
    private boolean ofFirm(@Nullable UUID person) {
        return person == null
                || people.find(person).filter(it -> it.organisation() != null).isPresent();
    }

    /** @param form the phase form in which it was entered, or null */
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
                currentUser.get().person(),
                clock.instant(),
                null,
                null);
        table.add(made, form);
        auditLog.recorded(made);
        return made;
    }
}
