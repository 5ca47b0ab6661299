package org.hito.dashboard.web;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.Achievements;
import org.hito.initiative.list.InitiativeList.Row;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds recent successes of initiatives for the home page: approved milestones, and indicators that are on track.
 * Everyone who sees an initiative may read both, and computing its status has already loaded them.
 */
@Component
class RecentResults {

    private static final int SHOWN = 3;

    public record Result(String text, String initiative, LocalDate day, String url) {}

    private final RateIndicators indicators;
    private final CommunityCalendar calendar;
    private final Amounts amounts;
    private final MessageSource messages;

    RecentResults(RateIndicators indicators, CommunityCalendar calendar, Amounts amounts, MessageSource messages) {
        this.indicators = indicators;
        this.calendar = calendar;
        this.amounts = amounts;
        this.messages = messages;
    }

    /** Those of the last twelve months, the latest first. */
    List<Result> of(List<Row> initiatives) {
        List<Row> open = initiatives.stream().filter(it -> it.status().open()).toList();
        if (open.isEmpty()) {
            return List.of();
        }
        Map<UUID, List<RatedIndicator>> readings =
                indicators.latest(open.stream().map(Row::id).toList());
        LocalDate since = Achievements.startOfLastTwelveMonths(calendar.today());
        return open.stream()
                .flatMap(row ->
                        Stream.concat(milestones(row), onTrack(row, readings.getOrDefault(row.id(), List.of()))))
                .filter(it -> !it.day().isBefore(since))
                .sorted(Comparator.comparing(Result::day).reversed())
                .limit(SHOWN)
                .toList();
    }

    private Stream<Result> milestones(Row row) {
        return row.milestones().stream()
                .filter(it -> it.status().approved())
                .flatMap(it -> Stream.ofNullable(it.decided())
                        .map(decided -> new Result(
                                text("home.result." + it.status(), text("Phase." + it.phase())),
                                row.name(),
                                calendar.dayOf(decided),
                                "/initiatives/" + row.id())));
    }

    private Stream<Result> onTrack(Row row, List<RatedIndicator> readings) {
        return readings.stream()
                .filter(it -> it.reading() == Reading.ON_COURSE)
                .flatMap(it -> Stream.ofNullable(it.last())
                        .map(last -> new Result(
                                text(
                                        "home.result.indicator",
                                        it.indicator().name(),
                                        amounts.of(last.value()),
                                        it.indicator().unit()),
                                row.name(),
                                last.on(),
                                "/indicators/" + it.indicator().id())));
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
