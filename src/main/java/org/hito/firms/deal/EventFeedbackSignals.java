package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.leaving.EngagementSignal;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.hito.firms.leaving.EngagementSignalSource;
import org.hito.firms.need.Contentment;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Supplies the ratings that firms gave after firm events, as input for estimating which firms may leave the initiative. */
@Component
class EventFeedbackSignals implements EngagementSignalSource {

    private final DealTable table;
    private final CommunityCalendar calendar;

    EventFeedbackSignals(DealTable table, CommunityCalendar calendar) {
        this.table = table;
        this.calendar = calendar;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        return table.opinions(initiative).stream()
                .map(it -> new EngagementSignal(
                        it.firm(),
                        it.content() == Contentment.DISCONTENT ? Kind.DISCONTENT : Kind.CONTENT,
                        calendar.dayOf(it.at())))
                .toList();
    }
}
