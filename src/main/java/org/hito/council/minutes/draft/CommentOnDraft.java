package org.hito.council.minutes.draft;

import java.time.Clock;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.comment.CommentTable;
import org.hito.council.minutes.comment.DraftAuditWriter;
import org.hito.council.minutes.comment.DraftComment;
import org.hito.council.minutes.comment.DraftReaders;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/**
 * The command with which a council member or attendee comments on an agenda item in draft minutes, during the comment
 * period.
 */
@Order(6)
@CommandRoute(
        name = "comment-on-minutes",
        summary = "Comment on a point of a draft",
        page = "/minutes/{id}/points/{number:int}/comments",
        operation = "draft_comment",
        optionalBody = true,
        may = "comment",
        customPage = true)
public class CommentOnDraft implements InputCommand<MinutesContext, DraftCommentRequest, DraftId> {

    private static final int MAX_TEXT = 4_000;

    private final MinutesDraftService draftService;
    private final CommentTable table;
    private final DraftReaders readers;
    private final DraftAuditWriter auditLog;
    private final Clock clock;

    CommentOnDraft(
            MinutesDraftService draftService,
            CommentTable table,
            DraftReaders readers,
            DraftAuditWriter auditLog,
            Clock clock) {
        this.draftService = draftService;
        this.table = table;
        this.readers = readers;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** The precondition checks the user, so that a closed comment period is reported to every reader alike. */
    @Override
    public Permission permission(MinutesContext context) {
        return Permission.granted();
    }

    @Override
    public Permission precondition(MinutesContext context) {
        Minutes minutes = context.minutes();
        Permission open = context.statusIs(MinutesStatus.DRAFT)
                .unless(
                        !draftService.acceptsComments(minutes),
                        () -> new StateConflict("problem.minutes-not-in-comments"));
        return open.unless(
                open.isGranted()
                        && !readers.of(minutes).contains(context.standing().person()),
                () -> new NotAllowed("problem.minutes-not-commented-by"));
    }

    @Override
    public DraftId execute(MinutesContext context, DraftCommentRequest input, InputCheck check) {
        String text = check.text("text", input.text(), MAX_TEXT);
        check.validate();
        DraftPoint point = draftService.point(context);
        table.add(new DraftComment(point.id(), context.standing().person(), text, clock.instant()));
        auditLog.commented(context.minutes(), point.number(), text);
        return new DraftId(point.minutes());
    }
}
