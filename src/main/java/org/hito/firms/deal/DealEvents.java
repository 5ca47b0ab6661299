package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.FirmEvent;
import org.hito.firms.leaving.FirmEvent.Kind;
import org.hito.firms.leaving.FirmEvents;
import org.hito.firms.need.Contentment;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies the ratings that firms gave after firm events as engagement signals. */
@Component
class DealEvents implements FirmEvents {

    private final DealTable table;
    private final CommunityCalendar calendar;

    DealEvents(DealTable table, CommunityCalendar calendar) {
        this.table = table;
        this.calendar = calendar;
    }

    @Override
    public List<FirmEvent> of(UUID initiative) {
        return table.opinions(initiative).stream()
                .map(it -> new FirmEvent(
                        it.firm(),
                        it.content() == Contentment.DISCONTENT ? Kind.DISCONTENT : Kind.CONTENT,
                        calendar.dayOf(it.at())))
                .toList();
    }
}
