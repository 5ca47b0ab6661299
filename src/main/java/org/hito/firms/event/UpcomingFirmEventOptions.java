package org.hito.firms.event;

import java.util.List;
import java.util.UUID;
import org.hito.firms.need.UpcomingFirmEvents;
import org.hito.form.FormOption;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Offers upcoming firm events as possible answers to a firm's need. */
@Component
class UpcomingFirmEventOptions implements UpcomingFirmEvents {

    private final FirmEventTable table;
    private final CommunityCalendar calendar;

    UpcomingFirmEventOptions(FirmEventTable table, CommunityCalendar calendar) {
        this.table = table;
        this.calendar = calendar;
    }

    @Override
    public List<FormOption> of(UUID initiative) {
        return table.of(initiative).stream()
                .filter(it -> it.open() && !calendar.past(it.lastDay()))
                .map(it -> new FormOption(it.id().toString(), it.name()))
                .toList();
    }
}
