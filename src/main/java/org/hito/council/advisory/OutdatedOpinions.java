package org.hito.council.advisory;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.initiative.TeamAccess;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.ReplacedAnswer;
import org.hito.workflow.task.answer.Reviews;
import org.springframework.stereotype.Component;

/** Finds the answers that have changed since the advisers were asked about them. Their opinions are then outdated. */
@Component
public class OutdatedOpinions {

    private final List<ConsultedAnswers> consulted;
    private final FormEntries entries;
    private final Reviews reviews;
    private final AnswerDifferences differences;
    private final TeamAccess team;

    OutdatedOpinions(
            List<ConsultedAnswers> consulted,
            FormEntries entries,
            Reviews reviews,
            AnswerDifferences differences,
            TeamAccess team) {
        this.consulted = consulted;
        this.entries = entries;
        this.reviews = reviews;
        this.differences = differences;
        this.team = team;
    }

    /** @param all includes the entries that the consultation was about, oldest first */
    public List<ReplacedAnswer> changedSince(OpinionRequest request, List<FormEntry> all) {
        return changedSince(List.of(request), all).getOrDefault(request.id(), List.of());
    }

    /** The caller checks who may read the values. */
    public List<AnswerDifference> changedSince(OpinionRequest request) {
        return changedUntil(request, Instant.MAX);
    }

    /** What had changed when a document was submitted. */
    public List<AnswerDifference> changedUntil(OpinionRequest request, Instant submitted) {
        List<FormEntry> all = entries.revisedIn(request.initiative()).stream()
                .filter(it -> !it.at().isAfter(submitted))
                .toList();
        return differences.of(request.initiative(), changedSince(request, all));
    }

    /** By consultation. Only the team and auditors read work in progress, so others learn just which answers have changed. */
    public Map<UUID, List<AnswerDifference>> visibleChanges(List<OpinionRequest> requests) {
        Map<UUID, List<AnswerDifference>> visible = new HashMap<>();
        requests.stream()
                .collect(Collectors.groupingBy(OpinionRequest::initiative))
                .forEach((initiative, own) -> changedSince(own, entries.revisedIn(initiative))
                        .forEach((id, changes) -> visible.put(
                                id,
                                differences.of(initiative, changes).stream()
                                        .map(it -> team.readsConfidential(initiative) ? it : it.withoutValues())
                                        .toList())));
        return visible;
    }

    private Map<UUID, List<ReplacedAnswer>> changedSince(List<OpinionRequest> requests, List<FormEntry> all) {
        Map<UUID, Predicate<FormEntry>> covered = new HashMap<>();
        if (!all.isEmpty()) {
            consulted.forEach(it -> covered.putAll(it.of(requests)));
        }
        return requests.stream()
                .collect(Collectors.toMap(
                        OpinionRequest::id,
                        request -> reviews.changedSince(
                                request.askedAt(),
                                all.stream()
                                        .filter(covered.getOrDefault(request.id(), it -> false))
                                        .toList(),
                                form -> true)));
    }
}
