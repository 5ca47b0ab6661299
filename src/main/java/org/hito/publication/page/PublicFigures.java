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
 * What the records of an initiative say. A list is empty where there is nothing, or where it was left out.
 *
 * @param participants organisations that take part, by kind
 * @param projects that were approved to be carried out, by kind
 * @param money that came in, in cash and in kind, by currency
 * @param years of operation whose plan the promoter council approved, oldest first
 */
public record PublicFigures(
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

    /** All organisations that take part, firms among them. */
    public int taking() {
        return counted(participants.stream());
    }

    public int undertaken() {
        return projects.stream().mapToInt(Projects::count).sum();
    }

    /** What the initiative achieves and how its cluster does stand apart and are never added up. */
    public List<PublicIndicator> about(IndicatorSubject subject) {
        return indicators.stream().filter(it -> it.subject() == subject).toList();
    }

    private static int counted(Stream<Participants> those) {
        return those.mapToInt(Participants::count).sum();
    }
}
