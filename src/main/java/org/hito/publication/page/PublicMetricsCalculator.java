package org.hito.publication.page;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.finance.totals.Funding;
import org.hito.finance.totals.FundingOfInitiative;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.query.VisibleYears;
import org.hito.organisation.register.ParticipantCount;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.Projects;
import org.hito.publication.page.PublicMetrics.ApprovedYear;
import org.hito.publication.page.PublicMetrics.Money;
import org.hito.publication.page.PublicMetrics.Participants;
import org.hito.results.reading.RateIndicators;
import org.springframework.stereotype.Component;

/**
 * Calculates the metrics for an initiative's public page from its current records. The user must be able to see the
 * initiative.
 */
@Component
public class PublicMetricsCalculator {

    private final ParticipantRegister participants;
    private final Projects projects;
    private final FundingOfInitiative funding;
    private final VisibleYears years;
    private final RateIndicators indicators;
    private final CommunityCalendar calendar;

    PublicMetricsCalculator(
            ParticipantRegister participants,
            Projects projects,
            FundingOfInitiative funding,
            VisibleYears years,
            RateIndicators indicators,
            CommunityCalendar calendar) {
        this.participants = participants;
        this.projects = projects;
        this.funding = funding;
        this.years = years;
        this.indicators = indicators;
        this.calendar = calendar;
    }

    public PublicMetrics of(UUID initiative) {
        return new PublicMetrics(
                participants(initiative),
                undertaken(projects.all(projects.names(initiative).keySet())),
                money(funding.of(initiative).sources()),
                years.of(initiative).stream()
                        .filter(it -> it.approvedAt() != null)
                        .sorted((a, b) -> Integer.compare(a.number(), b.number()))
                        .map(this::approved)
                        .toList(),
                indicators.of(initiative).stream()
                        .map(PublicIndicator::of)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /** Returns the names of the participating organisations, without individuals. */
    public List<String> organisations(UUID initiative) {
        return participants.of(initiative).stream()
                .filter(it -> it.takesPart() && it.actor().kind() != null)
                .map(it -> it.actor().name())
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** Counts the participating organisations by kind. */
    public List<Participants> participants(UUID initiative) {
        return ParticipantCount.of(participants.of(initiative)).byGroup().entrySet().stream()
                .map(it -> new Participants(it.getKey(), it.getValue()))
                .toList();
    }

    /** A project counts only after it passes the gate to execution, because an idea is not an achievement. */
    private static List<PublicMetrics.Projects> undertaken(Collection<Project> all) {
        return counted(
                all.stream()
                        .filter(it -> it.status() != ProjectStatus.KILLED
                                && (it.stage() == ProjectStage.EXECUTION || it.stage() == ProjectStage.CLOSED))
                        .map(it -> it.idea().kind())
                        .toList(),
                PublicMetrics.Projects::new);
    }

    private interface Counted<K, R> {
        R of(K kind, int count);
    }

    private static <K extends Enum<K>, R> List<R> counted(Collection<K> kinds, Counted<K, R> as) {
        Map<K, Long> counts =
                kinds.stream().collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(it -> as.of(it.getKey(), it.getValue().intValue()))
                .toList();
    }

    private static List<Money> money(List<Funding.BySource> sources) {
        Map<String, BigDecimal> sums = sources.stream()
                .collect(Collectors.toMap(
                        Funding.BySource::currency, it -> it.sum().received(), BigDecimal::add, TreeMap::new));
        return sums.entrySet().stream()
                .filter(it -> it.getValue().signum() > 0)
                .map(it -> new Money(it.getKey(), it.getValue()))
                .toList();
    }

    private ApprovedYear approved(OperatingYear it) {
        return new ApprovedYear(it.number(), calendar.dayOf(Objects.requireNonNull(it.approvedAt())));
    }
}
