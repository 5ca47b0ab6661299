package org.hito.council.session.process;

import java.util.List;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.FormDataRequest;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.Session;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.form.FormSchema;
import org.hito.platform.Permission;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.FormSubmission;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records who is present. The first time begins the session. The API takes the form of the process task, while the
 * session's page posts one field for each seat.
 */
@Order(1)
@CommandRoute(
        name = "record-attendance",
        summary = "Record who is present; the first call begins the session",
        page = "/sessions/{id}/attendance",
        operation = "session_attendance_1",
        may = "attendance",
        customPage = true)
public class RecordAttendance
        implements InputCommand<SessionContext, FormDataRequest, None>, InlineEdit<SessionContext> {

    /** @param data the current attendance */
    public record Form(FormSchema schema, ObjectNode data) {}

    private final TakeAttendance attendance;
    private final RecordAttendanceHandler handler;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final FormSubmission submission;
    private final JsonMapper json;

    RecordAttendance(
            TakeAttendance attendance,
            RecordAttendanceHandler handler,
            DeployedForms forms,
            FormTextSource texts,
            FormSubmission submission,
            JsonMapper json) {
        this.attendance = attendance;
        this.handler = handler;
        this.forms = forms;
        this.texts = texts;
        this.submission = submission;
        this.json = json;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.attendanceTaker();
    }

    @Override
    public List<EditField> fields(SessionContext context, Target posted) {
        boolean begun = context.session().status() != SessionStatus.CONVENED;
        return context.session().seats().stream()
                .filter(it -> begun && posted.parameter("seat-" + it.seat()) != null)
                .map(it -> EditField.choice("seat-" + it.seat(), it.institution(), it.choice(), "AttendanceChoice"))
                .toList();
    }

    @Override
    public ChangeLog changes(SessionContext context) {
        return ChangeLog.of(
                        AuditStream.body(context.session().body()),
                        CouncilAuditEvents.SESSION_OPENED,
                        CouncilAuditEvents.SESSION_JOINED,
                        CouncilAuditEvents.SESSION_REPRESENTED,
                        CouncilAuditEvents.SESSION_LEFT)
                .about(context.session().id());
    }

    @Override
    public Permission precondition(SessionContext context) {
        return attendance.permission(context);
    }

    @Override
    public None execute(SessionContext context, FormDataRequest input, InputCheck check) {
        Session session = context.session();
        ObjectNode sent = submission.data(input, RecordAttendanceHandler.FORM);
        Form form = form(session);
        ObjectNode accepted =
                submission.accept(form.schema(), sent, form.data(), null).data();
        RecordAttendanceForm answers = json.treeToValue(accepted, RecordAttendanceForm.class);
        submission.rejectIfInvalid(form.schema(), handler.check(session, answers));
        check.validate();
        attendance.record(session, handler.modes(session, answers));
        return None.NONE;
    }

    public Form form(Session session) {
        DeployedForms.DeployedForm form = forms.latest(RecordAttendanceHandler.FORM);
        FormPrefill prefill = handler.prefill(session);
        ObjectNode data = Objects.requireNonNull(prefill.data());
        FormSchema schema = form.schema()
                .localised(texts.of(form, LocaleContextHolder.getLocale()))
                .withOptions(prefill.options());
        int rows = data.path("seats").size();
        return new Form(rows == 0 ? schema : schema.withRows("seats", rows), data);
    }
}
