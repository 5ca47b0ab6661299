package org.hito.dashboard.story;

import java.time.Clock;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.totals.FundingPeriods;
import org.hito.finance.totals.PeriodCash;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.lookup.InitiativeYears;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** The lines about each year's money, and about plans that were approved before the import. Councils read these totals too. */
@Component
class YearEvents {

    static final Set<String> EVENTS = Set.of(OperationAuditEvents.YEAR_IMPORTED, OperationAuditEvents.YEAR_REMOVED);

    private final FundingPeriods funding;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final StoryTexts texts;
    private final InitiativeYears years;

    YearEvents(
            FundingPeriods funding, CommunityCalendar calendar, Clock clock, StoryTexts texts, InitiativeYears years) {
        this.funding = funding;
        this.calendar = calendar;
        this.clock = clock;
        this.texts = texts;
        this.years = years;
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
        Map<Integer, List<PeriodCash>> cash = new TreeMap<>(funding.cashByYear(initiative));
        years.all(initiative).stream()
                .map(InitiativeYears.YearProcess::year)
                .filter(this::isOver)
                .forEach(it -> cash.putIfAbsent(it, List.of()));
        return Stream.concat(
                imported.values().stream(),
                cash.entrySet().stream().map(it -> money(initiative, it.getKey(), it.getValue())));
    }

    private StoryLine money(UUID initiative, int year, List<PeriodCash> cash) {
        List<String> parts = cash.stream()
                .filter(it -> it.received().signum() != 0 || it.spent().signum() != 0)
                .map(it -> texts.text(
                        it.projects() ? "story.money.projects" : "story.money.operations",
                        texts.amount(it.received(), it.currency()),
                        texts.amount(it.spent(), it.currency())))
                .toList();
        return new StoryLine(
                isOver(year)
                        ? calendar.startOf(LocalDate.ofYearDay(year + 1, 1)).minusSeconds(1)
                        : clock.instant(),
                Long.MAX_VALUE,
                texts.text(
                        isOver(year) ? "story.money" : "story.money.so-far",
                        String.valueOf(year),
                        parts.isEmpty() ? texts.text("story.money.none") : parts.get(0)),
                parts.stream()
                        .skip(1)
                        .map(it -> StringUtils.capitalize(it) + ".")
                        .toList(),
                "/initiatives/" + initiative + "/funding?year=" + year,
                "MONEY");
    }

    private boolean isOver(int year) {
        return year < calendar.today().getYear();
    }
}
