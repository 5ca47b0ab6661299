package org.hito.operation.closing;

import java.util.Optional;
import org.hito.initiative.ClosureSummaries;
import org.hito.initiative.Initiative;
import org.hito.operation.year.Years;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;

/** Provides the director's closing statement. The initiative's last year shows the outcome of each open item. */
@Component
class HowItEnded implements ClosureSummaries {

    private final FormEntries entries;
    private final Years years;
    private final CommunityCalendar calendar;

    HowItEnded(FormEntries entries, Years years, CommunityCalendar calendar) {
        this.entries = entries;
        this.years = years;
        this.calendar = calendar;
    }

    @Override
    public Optional<ClosureSummary> end(Initiative initiative) {
        return entries.newest(initiative.id(), "close-in-order").flatMap(it -> years.of(initiative.id()).stream()
                .findFirst()
                .map(last -> new ClosureSummary(
                        calendar.dayOf(it.at()),
                        it.data().path("farewell").asString(""),
                        "/initiatives/" + initiative.id() + "/years/" + last.number())));
    }
}
