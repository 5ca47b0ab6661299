package org.hito.dashboard.timeline.web;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.dashboard.timeline.Timeline.Line;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/**
 * The bar of one initiative in the timeline chart. Public, because template expressions compile only against public types.
 *
 * @param line the initiative's data
 * @param legs its phases
 * @param operating the span from the launch to today, or null if it is not operating
 * @param launchRange when the launch is expected, or null
 * @param launch the position of the day on which it took place, or else of the middle of that range
 */
public record TimelineBar(
        Line line,
        List<Leg> legs,
        @Nullable Stretch operating,
        @Nullable Stretch launchRange,
        @Nullable String launch) {

    public record Stretch(String from, String width) {}

    /**
     * A phase from its start to its milestone. Positions are in per cent of the width.
     *
     * @param end the milestone's position, or null if it has no date
     * @param planned the position of the planned date, until the milestone is reached
     * @param look {@code done}, {@code now} or {@code next}
     */
    public record Leg(
            Phase phase,
            String from,
            String width,
            @Nullable String end,
            @Nullable String planned,
            String look) {}

    /** Returns the planned positions of the milestones not yet reached. */
    public List<String> planned() {
        return legs.stream().map(Leg::planned).filter(Objects::nonNull).toList();
    }

    /** Returns all dates that the chart must cover. */
    static Collection<LocalDate> days(List<Line> lines, CommunityCalendar calendar) {
        return lines.stream()
                .flatMap(line -> Stream.concat(
                        Stream.concat(
                                Stream.of(calendar.dayOf(line.initiative().registeredAt())),
                                Stream.ofNullable(line.outlook().launch().forecast())
                                        .map(DayRange::latest)),
                        line.outlook().milestones().stream()
                                .flatMap(it -> Stream.of(it.milestone().planned(), end(it)))
                                .filter(Objects::nonNull)))
                .toList();
    }

    static TimelineBar of(Line line, TimeAxis axis, CommunityCalendar calendar) {
        List<Leg> legs = new ArrayList<>();
        InitiativeStatus status = line.initiative().status();
        LocalDate from = begins(line, calendar);
        for (MilestoneForecast it : line.outlook().milestones()) {
            Phase phase = it.milestone().phase();
            boolean running = phase == line.initiative().phase() && it.reached() == null;
            LocalDate end = end(it);
            // a phase without an end date is drawn only as far as it has progressed
            LocalDate to = later(from, end != null ? end : running ? calendar.today() : from);
            legs.add(new Leg(
                    phase,
                    axis.at(from),
                    axis.width(from, to),
                    end == null ? null : axis.at(to),
                    it.reached() != null || status == InitiativeStatus.CLOSED
                            ? null
                            : axis.at(it.milestone().planned()),
                    it.reached() != null ? "done" : running ? "now" : "next"));
            from = to;
        }
        boolean operates = status == InitiativeStatus.OPERATING && from.isBefore(calendar.today());
        DayRange range = line.outlook().launch().forecast();
        LocalDate launch = line.outlook().launch().day();
        return new TimelineBar(
                line,
                legs,
                operates ? new Stretch(axis.at(from), axis.width(from, calendar.today())) : null,
                range == null
                        ? null
                        : new Stretch(axis.at(range.earliest()), axis.width(range.earliest(), range.latest())),
                launch == null ? null : axis.at(launch));
    }

    /** Returns the registration date, or the date of the first milestone if that is earlier. */
    private static LocalDate begins(Line line, CommunityCalendar calendar) {
        LocalDate registered = calendar.dayOf(line.initiative().registeredAt());
        LocalDate first = line.outlook().milestones().get(0).reached();
        return first == null || registered.isBefore(first) ? registered : first;
    }

    private static LocalDate later(LocalDate one, LocalDate other) {
        return one.isAfter(other) ? one : other;
    }

    private static @Nullable LocalDate end(MilestoneForecast it) {
        return it.reached() != null ? it.reached() : it.expected();
    }
}
