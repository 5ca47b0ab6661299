package org.hito.dashboard.story;

import java.time.Clock;
import java.time.LocalDate;
import java.time.Month;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.totals.FundingPeriods;
import org.hito.finance.totals.PeriodCash;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** The lines about each year's money, and about plans that were approved before the import. Councils read these totals too. */
@Component
class YearEvents {

    static final Set<String> EVENTS = Set.of(OperationAuditEvents.YEAR_IMPORTED, OperationAuditEvents.YEAR_REMOVED);

    private final FundingPeriods funding;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final StoryTexts texts;

    YearEvents(FundingPeriods funding, CommunityCalendar calendar, Clock clock, StoryTexts texts) {
        this.funding = funding;
        this.calendar = calendar;
        this.clock = clock;
        this.texts = texts;
    }

    Stream<StoryLine> lines(UUID initiative, List<DescribedEntry> entries) {
        Map<String, StoryLine> imported = new LinkedHashMap<>();
        for (DescribedEntry it : entries) {
            if (it.entry().event().equals(OperationAuditEvents.YEAR_IMPORTED)) {
                imported.put(it.entry().text("year"), StoryLine.of(it, "APPROVED"));
            } else if (it.entry().event().equals(OperationAuditEvents.YEAR_REMOVED)) {
                imported.remove(it.entry().text("year"));
            }
        }
        return Stream.concat(
                imported.values().stream(),
                funding.cashByYear(initiative).entrySet().stream()
                        .flatMap(it -> money(initiative, it.getKey(), it.getValue()).stream()));
    }

    private Optional<StoryLine> money(UUID initiative, int year, List<PeriodCash> cash) {
        List<String> details = cash.stream()
                .filter(it -> it.received().signum() != 0 || it.spent().signum() != 0)
                .map(it -> texts.text(
                        it.projects() ? "story.money.projects" : "story.money.operations",
                        texts.amount(it.received(), it.currency()),
                        texts.amount(it.spent(), it.currency())))
                .toList();
        boolean over = year < calendar.today().getYear();
        return Optional.of(details)
                .filter(it -> !it.isEmpty())
                .map(it -> new StoryLine(
                        over
                                ? calendar.endOf(LocalDate.of(year, Month.DECEMBER, Month.DECEMBER.maxLength()))
                                : clock.instant(),
                        Long.MAX_VALUE,
                        texts.text(over ? "story.money" : "story.money.so-far", String.valueOf(year)),
                        it,
                        "/initiatives/" + initiative + "/funding?year=" + year,
                        "MONEY"));
    }
}
