package org.hito.operation.closing;

import java.util.Optional;
import org.hito.initiative.Initiative;
import org.hito.initiative.closure.ClosureSummaries;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;

/**
 * Reads the date and the director's closing statement of a closed initiative. It links to the initiative's last year, whose
 * page shows what became of each open item.
 */
@Component
class ClosureSummaryReader implements ClosureSummaries {

    private final FormEntries entries;
    private final OperatingYearRepository operatingYearRepository;
    private final CommunityCalendar calendar;

    ClosureSummaryReader(
            FormEntries entries, OperatingYearRepository operatingYearRepository, CommunityCalendar calendar) {
        this.entries = entries;
        this.operatingYearRepository = operatingYearRepository;
        this.calendar = calendar;
    }

    @Override
    public Optional<ClosureSummary> summaryOf(Initiative initiative) {
        return entries.newest(initiative.id(), "close-in-order")
                .flatMap(it -> operatingYearRepository.of(initiative.id()).stream()
                        .filter(year -> year.id().toString().equals(it.businessKey()))
                        .findFirst()
                        .map(last -> new ClosureSummary(
                                calendar.dayOf(it.at()),
                                it.data().path("farewell").asString(""),
                                "/initiatives/" + initiative.id() + "/years/" + last.number())));
    }
}
