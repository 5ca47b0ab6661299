package org.hito.operation.representation;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/** The director or the professional records a matter in which the initiative represents its firms before a government. */
@Order(1)
@CommandRoute(
        name = "record-representation",
        summary = "Record a matter raised with a government on behalf of firms",
        page = "/initiatives/{id}/representation/new",
        api = "POST /api/initiatives/{id}/representation",
        operation = "representation_record",
        status = HttpStatus.CREATED,
        notice = "representation.recorded",
        back = "/initiatives/{id}/representation")
@CommandForm(title = "representation.record")
public class RecordRepresentation implements FormCommand<Initiative, Representation> {

    private final Representations representations;
    private final TeamAccess team;
    private final People people;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;

    RecordRepresentation(
            Representations representations,
            TeamAccess team,
            People people,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock) {
        this.representations = representations;
        this.team = team;
        this.people = people;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public Representation execute(Initiative initiative, FormInput input) {
        return save(initiative.id(), null, input);
    }

    @Override
    public Redirect redirect(Initiative initiative, Representation recorded, Redirect standard) {
        return standard.to("/representations/" + recorded.id());
    }

    @Override
    public String location(Representation recorded) {
        return "/api/representations/" + recorded.id();
    }

    /**
     * Validates the input and stores it as the next version.
     *
     * @param before null for the first version
     */
    Representation save(UUID initiative, @Nullable Representation before, FormInput input) {
        RecordRepresentationForm form = input.validate(RecordRepresentationForm.class, this::futureMeetingErrors);
        Representation now = Representation.of(
                before == null ? UUID.randomUUID() : before.id(),
                before == null ? 1 : before.version() + 1,
                initiative,
                form,
                people.current().id(),
                clock.instant());
        representations.add(now);
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(initiative),
                        before == null
                                ? OperationAuditEvents.REPRESENTATION_RECORDED
                                : OperationAuditEvents.REPRESENTATION_CHANGED)
                .with("representation", now.id().toString())
                .with("topic", now.topic())
                .with("forum", now.forum())
                .with("outcome", now.outcome().name())
                .with("data", input.data())
                .reference(input.form().reference())
                .evidence(input.evidence()));
        return representations.versions(now.id()).get(0);
    }

    /** Rejects meetings with a future date. */
    private List<FieldError> futureMeetingErrors(Answers answers) {
        List<Answers> rows = answers.rows("meetings");
        return java.util.stream.IntStream.range(0, rows.size())
                .filter(i -> rows.get(i).day("heldOn").filter(calendar::ahead).isPresent())
                .mapToObj(i -> FieldError.notAfter("meetings[%d].heldOn".formatted(i), calendar.today()))
                .toList();
    }
}
