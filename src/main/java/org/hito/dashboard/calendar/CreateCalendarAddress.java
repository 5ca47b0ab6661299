package org.hito.dashboard.calendar;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.identity.token.CalendarFeedTokens;
import org.hito.platform.Permission;
import org.hito.platform.Secret;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Creates the secret address of the current user's calendar feed, which replaces the previous one. */
@CommandRoute(
        name = "make-calendar-address",
        summary = "Create or replace the address of your calendar feed",
        page = "/calendar/address",
        operation = "calendar_make",
        status = HttpStatus.CREATED,
        back = "/calendar")
class CreateCalendarAddress implements ButtonCommand<None, CreateCalendarAddress.MadeAddress> {

    /** @param address shown only once */
    public record MadeAddress(@Secret String address) {}

    private final CalendarFeedTokens feedTokens;

    CreateCalendarAddress(CalendarFeedTokens feedTokens) {
        this.feedTokens = feedTokens;
    }

    @Override
    public Permission permission(None none) {
        return Permission.granted();
    }

    @Override
    public MadeAddress execute(None none) {
        return new MadeAddress(ServletUriComponentsBuilder.fromCurrentContextPath()
                .path("/calendar/personal/{secret}.ics")
                .buildAndExpand(feedTokens.create(LocaleContextHolder.getLocale()))
                .toUriString());
    }

    @Override
    public Redirect redirect(None none, MadeAddress made, Redirect standard) {
        return standard.with("made", made.address);
    }
}
