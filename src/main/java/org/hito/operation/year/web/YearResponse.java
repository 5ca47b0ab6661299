package org.hito.operation.year.web;

import org.hito.command.ApiView;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Builds the API response of commands on an operating year. */
@Component
class YearResponse implements ApiView<OperatingYear, YearJson> {

    private final YearActions actions;
    private final CommunityCalendar calendar;

    YearResponse(YearActions actions, CommunityCalendar calendar) {
        this.actions = actions;
        this.calendar = calendar;
    }

    @Override
    public YearJson view(OperatingYear year) {
        return YearJson.of(year, actions.of(year.id()), calendar);
    }
}
