package org.hito.publication.document;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.finance.totals.PledgedTotal;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.operation.year.query.ApprovedPlan;
import org.hito.project.portfolio.SharedSummary;
import org.hito.publication.page.PublicMetrics;
import org.hito.publication.page.PublicPage;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the document of one initiative is made from, for one reader.
 *
 * @param milestones the approval of each phase
 * @param participants the numbers of participating organisations
 * @param published the approved public page, or null
 * @param plan the approved annual plan, or null
 */
record ClusterFacts(
        Initiative initiative,
        Map<AllowedAnswers, Answers> steps,
        Map<Phase, Approval> milestones,
        List<PublicMetrics.Participants> participants,
        @Nullable PublicPage published,
        @Nullable ApprovedPlan plan,
        Approval planApproval,
        List<PledgedTotal> pledged,
        List<SharedSummary> projects,
        LocalDate today) {

    Answers of(AllowedAnswers form) {
        return steps.containsKey(form) ? steps.get(form) : Answers.none(form);
    }

    /** The number of participating organisations. */
    int participating() {
        return participants.stream().mapToInt(PublicMetrics.Participants::count).sum();
    }

    /** Whether the reader can choose between a copy with and without the steps that await approval. */
    boolean partlyApproved() {
        return steps.values().stream()
                        .map(it -> it.approval().pending())
                        .distinct()
                        .count()
                > 1;
    }

    ClusterFacts approvedOnly() {
        Map<AllowedAnswers, Answers> approved = new HashMap<>(steps);
        approved.values().removeIf(it -> it.approval().pending());
        return new ClusterFacts(
                initiative,
                approved,
                milestones,
                participants,
                published,
                plan,
                planApproval,
                pledged,
                projects,
                today);
    }
}
