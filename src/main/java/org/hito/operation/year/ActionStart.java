package org.hito.operation.year;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.operation.plan.YearAction;
import org.hito.platform.CommunityCalendar;
import org.hito.results.start.NamedIndicator;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;

/**
 * Requires a baseline for an action's indicator before the action starts, and freezes it then. Actions already in progress
 * are not affected.
 */
@Component
public class ActionStart {

    /**
     * A baseline that must be entered before an action starts.
     *
     * @param path the page on which to enter it
     */
    public record Missing(String indicator, String path) {}

    private final StartingPoints points;
    private final CommunityCalendar calendar;
    private final YearText text;

    ActionStart(StartingPoints points, CommunityCalendar calendar, YearText text) {
        this.points = points;
        this.calendar = calendar;
        this.text = text;
    }

    /** Empty if the action may start or has started. */
    public Optional<Missing> missing(Year year, YearAction action) {
        return named(year, action).stream()
                .filter(it -> action.ahead() && points.of(year.initiative(), it).isEmpty())
                .map(it -> new Missing(it.name(), points.where(year.initiative(), it)))
                .findFirst();
    }

    /** Freezes the baseline if this progress starts the action. */
    void told(Year year, YearAction action, int progress) {
        if (action.ahead() && progress > 0) {
            points.freeze(year.initiative(), action.id(), named(year, action));
        }
    }

    private List<NamedIndicator> named(Year year, YearAction action) {
        if (action.indicator() == null || action.indicator().isBlank()) {
            return List.of();
        }
        Instant said = Objects.requireNonNullElse(year.approvedAt(), year.begunAt());
        return List.of(new NamedIndicator(
                action.indicator().strip(),
                action.baseline(),
                calendar.dayOf(said),
                text.paper(YearPaper.Kind.PLAN, year.number())));
    }
}
