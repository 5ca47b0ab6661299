package org.hito.dashboard.calendar;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.token.CalendarFeedTokens;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Disables the current user's calendar feed. */
@CommandRoute(
        name = "withdraw-calendar-address",
        summary = "Disable your calendar feed",
        page = "/calendar/address/withdraw",
        api = "DELETE /api/calendar/address",
        operation = "calendar_withdraw",
        status = HttpStatus.NO_CONTENT,
        notice = "portfolio.calendar.withdrawn",
        back = "/calendar")
@Irreversible("confirm.disable-link")
class WithdrawCalendarAddress implements ButtonCommand<None, None> {

    private final CalendarFeedTokens feedTokens;

    WithdrawCalendarAddress(CalendarFeedTokens feedTokens) {
        this.feedTokens = feedTokens;
    }

    @Override
    public Permission permission(None none) {
        return Permission.granted();
    }

    @Override
    public None execute(None none) {
        feedTokens.withdraw();
        return None.NONE;
    }
}
