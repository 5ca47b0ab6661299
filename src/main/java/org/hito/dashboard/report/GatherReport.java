package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.record.KnownDifferences;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.dashboard.LatelyDone;
import org.hito.dashboard.LatelyDone.Done;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.initiative.InitiativeList;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Gathers the initiatives that a report is on, those that are late first, as its reader sees them today. */
@Component
public class GatherReport {

    /** More do not find room on the page of an initiative, and one more than do tells that there are more. */
    private static final int LATEST = 25;

    /** A workbook has room, and somebody waits for it. */
    private static final int MOST = 500;

    /** So many initiatives are asked about at once. */
    private static final int TOGETHER = 50;

    /** In percent of the whole report; the rest is writing it, which takes long on paper. */
    private static final int GATHERED_FOR_PAPER = 5;

    private static final int GATHERED = 80;

    private final Cockpit cockpit;
    private final DecisionRegister decisions;
    private final LatelyDone lately;
    private final DoneInBrief brief;
    private final ReportProgress progress;
    private final KnownDifferences differences;

    GatherReport(
            Cockpit cockpit,
            DecisionRegister decisions,
            LatelyDone lately,
            DoneInBrief brief,
            ReportProgress progress,
            KnownDifferences differences) {
        this.cockpit = cockpit;
        this.decisions = decisions;
        this.lately = lately;
        this.brief = brief;
        this.progress = progress;
        this.differences = differences;
    }

    /** @param paged whether each initiative has one page for all that is told of it */
    @Transactional(readOnly = true)
    public List<Chapter> of(InitiativeList.Filter filter, LocalDate from, LocalDate to, boolean paged) {
        List<Cockpit.Line> lines = PageOf.all(after -> cockpit.page(filter, after, PageLimit.MAX))
                .sorted(Comparator.comparingInt(Cockpit.Line::lateBy).reversed().thenComparing(it -> it.initiative()
                        .name()))
                .toList();
        List<Chapter> chapters = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += TOGETHER) {
            chapters.addAll(
                    chapters(lines.subList(i, Math.min(i + TOGETHER, lines.size())), from, to, paged ? LATEST : MOST));
            progress.tell((paged ? GATHERED_FOR_PAPER : GATHERED) * chapters.size() / lines.size());
        }
        return chapters;
    }

    private List<Chapter> chapters(List<Cockpit.Line> lines, LocalDate from, LocalDate to, int most) {
        List<UUID> ids = lines.stream().map(it -> it.initiative().id()).toList();
        Map<UUID, List<Decision>> decided = decisions.ofEach(ids, from, to, PageLimit.DEFAULT);
        Map<UUID, PageOf<Done>> done = lately.firstPages(ids, from, to);
        return lines.stream()
                .map(it -> {
                    UUID id = it.initiative().id();
                    return new Chapter(
                            it,
                            decided.getOrDefault(id, List.of()),
                            brief.of(
                                    PageOf.all(after -> after == null
                                            ? done.getOrDefault(id, PageOf.empty())
                                            : lately.page(new LatelyDone.Asked(id, null, from, to), after)),
                                    most),
                            isChanged(AuditStream.initiative(id)));
                })
                .toList();
    }

    private boolean isChanged(AuditStream history) {
        return differences.isBroken(history) || differences.current().stream().anyMatch(it -> it.concerns(history));
    }
}
