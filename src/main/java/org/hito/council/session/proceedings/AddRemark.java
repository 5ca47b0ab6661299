package org.hito.council.session.proceedings;

import java.time.Clock;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionRoles;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.SessionWriter;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A participant puts a remark on the record during a session. The chair or the secretary can type it for an attendee. */
@Order(6)
@CommandRoute(
        name = "add-remark",
        summary = "Put a remark on the record of a session",
        page = "/sessions/{id}/remarks",
        operation = "session_remark",
        optionalBody = true,
        may = "remark",
        notice = "council.session.remarked")
public class AddRemark implements InputCommand<SessionContext, SessionTextRequest, None> {

    private static final int MAX_TEXT = 4_000;

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final Attendees attendees;

    AddRemark(
            SessionAccess access,
            SessionWriter writer,
            SessionAuditWriter auditLog,
            CurrentUser currentUser,
            Clock clock,
            Attendees attendees) {
        this.access = access;
        this.writer = writer;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.attendees = attendees;
    }

    @Override
    public Permission permission(SessionContext context) {
        SessionRoles sessionRoles = context.standing();
        boolean present = context.session().seats().stream()
                .anyMatch(it -> it.present() && sessionRoles.person().equals(it.person()));
        return Permission.granted()
                .unless(!present && !sessionRoles.runs(), () -> new NotAllowed("problem.not-at-the-session"));
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.OPEN);
    }

    @Override
    public None execute(SessionContext context, SessionTextRequest input, InputCheck check) {
        SessionTextRequest fields = input.unwrap(check);
        String text = check.text("text", fields.text(), MAX_TEXT);
        UUID member = attendees.optional(context.session(), "member", fields.member(), check);
        check.validate();
        boolean own = member == null || member.equals(currentUser.person());
        if (!own && !context.standing().runs()) {
            throw new NotAllowed("problem.remark-for-another");
        }
        record(context.session(), text, own ? null : member);
        return None.NONE;
    }

    /** For the remark in the task that closes the session. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID id, String text) {
        SessionContext context = access.lockContext(id);
        permission(context).and(precondition(context)).require();
        record(context.session(), text, null);
    }

    private void record(Session session, String text, @Nullable UUID member) {
        SessionRemark remark = new SessionRemark(currentUser.person(), clock.instant(), text, member, null);
        writer.remark(session.id(), remark);
        auditLog.remarked(session, remark);
    }
}
