package org.hito.request;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.workflow.task.answer.FormEntry;

/**
 * Reads from a request's forms and votes who sent it back, and whether they saw its correction.
 *
 * @param entries oldest first
 * @param votes the decided ones, oldest first
 * @param refuses whether an entry is a review that sent back or denied
 * @param ofRequester whether the requester filled in an entry
 */
record RequestHistory(
        List<FormEntry> entries,
        List<CouncilAnswer> votes,
        Predicate<FormEntry> refuses,
        Predicate<FormEntry> ofRequester) {

    /** The refusing reviews that a correction followed, oldest first. */
    List<FormEntry> sendBacks() {
        return IntStream.range(0, entries.size())
                .filter(it -> refuses.test(entries.get(it))
                        && entries.subList(it + 1, entries.size()).stream().anyMatch(ofRequester))
                .mapToObj(entries::get)
                .toList();
    }

    /** Those after which the same review was not done again. */
    List<FormEntry> unansweredSendBacks() {
        return sendBacks().stream().filter(this::isLastOfItsStep).toList();
    }

    Stream<FormEntry> lastOfEachStep() {
        return entries.stream().filter(this::isLastOfItsStep);
    }

    private boolean isLastOfItsStep(FormEntry entry) {
        return entries.subList(entries.indexOf(entry) + 1, entries.size()).stream()
                .noneMatch(later -> later.element().equals(entry.element()));
    }

    /** Whether the request was corrected after the council's last word, which was a refusal. */
    boolean passedTheCouncilBy() {
        return lastVote()
                .filter(CouncilAnswer::refuses)
                .filter(vote -> entries.stream()
                        .anyMatch(it -> ofRequester.test(it) && !it.at().isBefore(vote.at())))
                .isPresent();
    }

    Optional<CouncilAnswer> lastVote() {
        return votes.stream().reduce((earlier, later) -> later);
    }

    /** The refusing review that nothing has followed. */
    Optional<FormEntry> lastRefusal() {
        return entries.stream()
                .reduce((earlier, later) -> later)
                .filter(refuses)
                .filter(review -> votes.stream().noneMatch(it -> it.at().isAfter(review.at())));
    }
}
