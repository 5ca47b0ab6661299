package org.hito.publication.page;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.hito.organisation.register.KindGroup;
import org.hito.project.register.ProjectKind;
import org.hito.results.indicator.IndicatorSubject;

/**
 * The metrics on an initiative's public page. A list is empty if there are no data or it was left out.
 *
 * @param participants participating organisations, by kind
 * @param projects projects approved for execution, by kind
 * @param money contributions received in cash and in kind, by currency
 * @param years the years of operation whose plan the promoter council approved, oldest first
 */
@Schema(name = "PublicFigures")
public record PublicMetrics(
        List<Participants> participants,
        List<Projects> projects,
        List<Money> money,
        List<ApprovedYear> years,
        List<PublicIndicator> indicators) {

    public record Participants(KindGroup kind, int count) {}

    public record Projects(ProjectKind kind, int count) {}

    @Schema(name = "PublicSum")
    public record Money(String currency, BigDecimal amount) {}

    public record ApprovedYear(int year, LocalDate approvedOn) {}

    public int firms() {
        return counted(participants.stream().filter(it -> it.kind() == KindGroup.FIRMS));
    }

    /** Returns the number of participating organisations, including firms. */
    public int taking() {
        return counted(participants.stream());
    }

    public int undertaken() {
        return projects.stream().mapToInt(Projects::count).sum();
    }

    /** Indicators of the initiative and of its cluster are shown separately and never added together. */
    public List<PublicIndicator> about(IndicatorSubject subject) {
        return indicators.stream().filter(it -> it.subject() == subject).toList();
    }

    private static int counted(Stream<Participants> those) {
        return those.mapToInt(Participants::count).sum();
    }
}
