package org.hito.dashboard.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.dashboard.Achievements;
import org.hito.dashboard.report.ReportAchievements.Item;
import org.hito.dashboard.report.ReportAchievements.Numbers;
import org.hito.initiative.list.InitiativeList;
import org.hito.operation.commentary.ReportComment;
import org.hito.operation.commentary.ReportComments;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.results.base.BusinessBaseCoverage;
import org.hito.results.base.BusinessBaseCoverage.Count;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Loads what firms gained from initiatives (sales, joint purchases, services) for the management report's page, PDF,
 * workbook and API, with a fixed number of queries.
 */
@Component
public class AchievementLoader {

    private final InitiativeList list;
    private final Achievements achievements;
    private final BusinessBaseCoverage coverage;
    private final ReportComments comments;
    private final PeriodEnd periodEnd;

    AchievementLoader(
            InitiativeList list,
            Achievements achievements,
            BusinessBaseCoverage coverage,
            ReportComments comments,
            PeriodEnd periodEnd) {
        this.list = list;
        this.achievements = achievements;
        this.coverage = coverage;
        this.comments = comments;
        this.periodEnd = periodEnd;
    }

    @Transactional(readOnly = true)
    public ReportAchievements of(InitiativeList.Filter filter, ReportPeriod period) {
        return of(
                PageOf.all(after -> list.page(filter.forReport(), after, PageLimit.MAX))
                        .filter(InitiativeList.Row::whole)
                        .toList(),
                period);
    }

    ReportAchievements of(List<InitiativeList.Row> initiatives, ReportPeriod period) {
        List<UUID> ids = initiatives.stream().map(InitiativeList.Row::id).toList();
        Achievements.Breakdown gains = achievements.of(ids, period.from(), period.to());
        Map<Optional<UUID>, Count> bases = periodEnd
                .read(
                        period,
                        () -> bases(list.withIds(ids).stream()
                                .map(InitiativeList.Row::id)
                                .toList()))
                .orElseGet(() -> periodEnd.isPast(period) ? Map.of() : bases(ids));
        Map<UUID, ReportComment> commentOf = comments.latest(ids, period.from(), period.to());
        List<Item> items = initiatives.stream()
                .map(it -> new Item(
                        it.id(),
                        it.reference(),
                        it.name(),
                        Numbers.of(
                                Objects.requireNonNull(gains.byInitiative().get(it.id())),
                                bases.get(Optional.of(it.id()))),
                        commentOf.get(it.id())))
                .toList();
        Numbers total = Numbers.of(gains.total(), ids.isEmpty() ? Count.NONE : bases.get(Optional.<UUID>empty()));
        return new ReportAchievements(period.from(), period.to(), total, items, gains.fewSellers());
    }

    /** A count for each of these initiatives, and their total under the empty key unless there are none. */
    private Map<Optional<UUID>, Count> bases(List<UUID> recorded) {
        Map<Optional<UUID>, Count> bases = new HashMap<>();
        recorded.forEach(it -> bases.put(Optional.of(it), Count.NONE));
        if (!recorded.isEmpty()) {
            coverage.of(recorded).forEach(it -> bases.put(Optional.ofNullable(it.initiative()), it));
        }
        return bases;
    }
}
