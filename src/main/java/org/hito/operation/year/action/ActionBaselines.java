package org.hito.operation.year.action;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.platform.community.CommunityCalendar;
import org.hito.results.start.NamedIndicator;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;

/**
 * Requires a baseline (starting value) for a plan action's indicator before the action starts, and freezes it then. Actions
 * already in progress are not affected.
 */
@Component
public class ActionBaselines {

    /**
     * A baseline that must be entered before an action starts.
     *
     * @param path the page on which to enter it
     */
    public record MissingBaseline(String indicator, String path) {}

    private final StartingPoints points;
    private final CommunityCalendar calendar;
    private final YearSubmissionTexts text;

    ActionBaselines(StartingPoints points, CommunityCalendar calendar, YearSubmissionTexts text) {
        this.points = points;
        this.calendar = calendar;
        this.text = text;
    }

    /** Empty if the action may start or has started. */
    public Optional<MissingBaseline> missing(OperatingYear operatingYear, YearAction action) {
        return named(operatingYear, action).stream()
                .filter(it -> action.ahead()
                        && points.of(operatingYear.initiative(), it).isEmpty())
                .map(it -> new MissingBaseline(it.name(), points.baselinePage(operatingYear.initiative(), it)))
                .findFirst();
    }

    /** Freezes the baseline if this progress starts the action. */
    public void freezeIfStarting(OperatingYear operatingYear, YearAction action, int progress) {
        if (action.ahead() && progress > 0) {
            points.freeze(operatingYear.initiative(), action.id(), named(operatingYear, action));
        }
    }

    private List<NamedIndicator> named(OperatingYear operatingYear, YearAction action) {
        if (action.indicator() == null || action.indicator().isBlank()) {
            return List.of();
        }
        Instant baselineAt = Objects.requireNonNullElse(operatingYear.approvedAt(), operatingYear.begunAt());
        return List.of(new NamedIndicator(
                action.indicator().strip(),
                action.baseline(),
                calendar.dayOf(baselineAt),
                text.documentTitle(YearDocument.Kind.PLAN, operatingYear.number())));
    }
}
