package org.hito.project.document;

import java.util.List;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Project;
import org.hito.results.start.NamedIndicator;
import org.hito.results.start.StartingPoint;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;

/**
 * Stores the baseline (starting value) of each result that a project promises. The value in the proposal is used unless the
 * initiative has a better measurement.
 */
@Component
public class PromisedBaselines {

    private final StartingPoints points;
    private final ProjectTexts projectTexts;
    private final CommunityCalendar calendar;

    PromisedBaselines(StartingPoints points, ProjectTexts projectTexts, CommunityCalendar calendar) {
        this.points = points;
        this.projectTexts = projectTexts;
        this.calendar = calendar;
    }

    /** Returns the baselines that will be frozen if the project passes the gate. */
    List<StartingPoint> of(Project project) {
        return named(project).stream()
                .flatMap(it -> points.of(project.initiative(), it).stream())
                .toList();
    }

    public void freeze(Project project) {
        points.freeze(project.initiative(), project.id(), named(project));
    }

    private List<NamedIndicator> named(Project project) {
        return project.results().stream()
                .map(it -> new NamedIndicator(
                        it.indicator(),
                        it.baseline(),
                        calendar.today(),
                        projectTexts.text("project.baseline.source", project.reference())))
                .toList();
    }
}
