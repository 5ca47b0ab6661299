package org.hito.council.session;

import java.time.Clock;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A participant puts a remark on the record during a session. */
@Order(6)
@CommandRoute(
        name = "add-remark",
        summary = "Put a remark on the record of a session",
        page = "/sessions/{id}/remarks",
        operation = "session_remark",
        optionalBody = true,
        may = "remark",
        notice = "council.session.remarked")
public class AddRemark implements InputCommand<SessionContext, SentWords, None> {

    private static final int MAX_TEXT = 4_000;

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    AddRemark(SessionAccess access, SessionWriter writer, SessionTrail trail, CurrentActor currentActor, Clock clock) {
        this.access = access;
        this.writer = writer;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Override
    public Permission permission(SessionContext context) {
        SessionStanding standing = context.standing();
        boolean present = context.session().seats().stream()
                .anyMatch(it -> it.present() && standing.person().equals(it.person()));
        return Permission.granted()
                .unless(!present && !standing.runs(), () -> new NotAllowed("problem.not-at-the-session"));
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.OPEN);
    }

    @Override
    public None execute(SessionContext context, SentWords input, InputCheck check) {
        String text = check.text("text", input.unwrap(check).text(), MAX_TEXT);
        check.validate();
        record(context.session(), text);
        return None.NONE;
    }

    /** For the remark in the task that closes the session. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID id, String text) {
        SessionContext context = access.lockContext(id);
        permission(context).and(precondition(context)).require();
        record(context.session(), text);
    }

    private void record(Session session, String text) {
        SessionRemark remark = new SessionRemark(currentActor.person(), clock.instant(), text);
        writer.remark(session.id(), remark);
        trail.remarked(session, remark);
    }
}
