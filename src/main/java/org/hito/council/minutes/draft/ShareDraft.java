package org.hito.council.minutes.draft;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.comment.CommentPeriod;
import org.hito.council.minutes.comment.CommentTable;
import org.hito.council.minutes.comment.DraftAuditWriter;
import org.hito.council.minutes.comment.DraftReaders;
import org.hito.council.minutes.comment.DraftShared;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;

/**
 * The command that asks council members to comment on draft minutes until a given day, which replaces any earlier
 * deadline. The draft cannot be approved before that day has passed.
 */
@Order(5)
@CommandRoute(
        name = "share-minutes",
        summary = "Ask the members to comment on a draft",
        page = "/minutes/{id}/sharing",
        operation = "draft_share",
        optionalBody = true,
        may = "share",
        notice = "council.draft.shared",
        back = "/minutes/{id}/draft",
        errors = CommandRoute.Errors.ALL)
class ShareDraft implements InputCommand<MinutesContext, CommentPeriodRequest, DraftId> {

    private final MinutesDraftService draftService;
    private final CommentTable table;
    private final DraftReaders readers;
    private final DraftAuditWriter auditLog;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final Clock clock;

    ShareDraft(
            MinutesDraftService draftService,
            CommentTable table,
            DraftReaders readers,
            DraftAuditWriter auditLog,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            Clock clock) {
        this.draftService = draftService;
        this.table = table;
        this.readers = readers;
        this.auditLog = auditLog;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(MinutesContext context) {
        return context.editor();
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return draftService.editable(context);
    }

    @Override
    public DraftId execute(MinutesContext context, CommentPeriodRequest input, InputCheck check) {
        LocalDate until = check.day("until", input.until());
        check.validate();
        Minutes minutes = context.minutes();
        UUID id = minutes.id();
        table.share(new CommentPeriod(id, until, currentUser.person(), clock.instant()));
        auditLog.shared(minutes, until);
        List<String> keys = readers.of(minutes).stream()
                .filter(it -> !it.equals(currentUser.person()))
                .map(it -> InAppNotifications.key("owner", it))
                .sorted()
                .toList();
        inAppNotifications.putLatest(
                keys,
                "council.minutes-shared",
                Map.of(
                        "number",
                        String.valueOf(minutes.number()),
                        "body",
                        minutes.spanish().body(),
                        "until",
                        until.toString()),
                "/minutes/" + id + "/draft",
                calendar.endOf(until));
        events.publishEvent(new DraftShared(id, until));
        return new DraftId(id);
    }
}
