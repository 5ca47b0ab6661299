package org.hito.firms.commitment;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.initiative.page.OverviewFollowUps;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Reports organisations' commitments that have no recorded result: as a count of the expired ones on the initiative's
 * overview page, and as open items when the initiative is closed.
 */
@Component
@Order(2)
class OpenCommitmentsSummary implements OverviewFollowUps, OpenItemsAtClosure {

    private final Commitments commitments;
    private final MessageSource messages;

    OpenCommitmentsSummary(Commitments commitments, MessageSource messages) {
        this.commitments = commitments;
        this.messages = messages;
    }

    @Override
    public List<Line> linesFor(Initiative initiative) {
        long open = count(commitments.of(initiative.id()), CommitmentStatus.TO_TELL);
        if (open == 0) {
            return List.of();
        }
        return List.of(new Line(
                text("commitment.title"),
                text("commitment.to-tell", open),
                "/initiatives/" + initiative.id() + "/commitments"));
    }

    /** One line for running commitments and one for expired ones without a result. Each names the organisations. */
    @Override
    public List<OpenItem> openItems(UUID initiative) {
        List<CommitmentWithResult> all = commitments.of(initiative);
        return Stream.of(CommitmentStatus.RUNNING, CommitmentStatus.TO_TELL)
                .map(status ->
                        all.stream().filter(it -> it.standing() == status).toList())
                .filter(it -> !it.isEmpty())
                .map(this::open)
                .toList();
    }

    private OpenItem open(List<CommitmentWithResult> alike) {
        return OpenItem.of(
                alike.stream().map(CommitmentWithResult::id).toList(),
                text("commitment.open." + alike.get(0).standing(), alike.size()) + ": "
                        + OpenItem.list(alike.stream()
                                .map(it ->
                                        it.by().name() + ", " + it.commitment().description())));
    }

    private static long count(List<CommitmentWithResult> all, CommitmentStatus status) {
        return all.stream().filter(it -> it.standing() == status).count();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
