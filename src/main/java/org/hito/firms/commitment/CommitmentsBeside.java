package org.hito.firms.commitment;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.OpenAtEnd;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Beside the overview of an initiative stands how many commitments were kept, and of how many nobody knows yet. */
@Component
@Order(2)
class CommitmentsBeside implements BesideOverview, OpenAtEnd {

    private final Commitments commitments;
    private final MessageSource messages;

    CommitmentsBeside(Commitments commitments, MessageSource messages) {
        this.commitments = commitments;
        this.messages = messages;
    }

    @Override
    public List<Line> beside(Initiative initiative) {
        List<FollowedCommitment> all = commitments.of(initiative.id());
        if (all.isEmpty()) {
            return List.of();
        }
        long open = initiative.status() == InitiativeStatus.CLOSED ? 0 : count(all, CommitmentStanding.TO_TELL);
        String note = open > 0
                ? text("commitment.to-tell", open)
                : text("commitment.kept.of", count(all, CommitmentStanding.KEPT), all.size());
        return List.of(
                new Line(text("commitment.title"), note, "/initiatives/" + initiative.id() + "/commitments", open > 0));
    }

    /** One line for those that run and one for those of which nobody has said what became of them; each names who made them. */
    @Override
    public List<Open> openAtEnd(UUID initiative) {
        List<FollowedCommitment> all = commitments.of(initiative);
        return Stream.of(CommitmentStanding.RUNNING, CommitmentStanding.TO_TELL)
                .map(standing ->
                        all.stream().filter(it -> it.standing() == standing).toList())
                .filter(it -> !it.isEmpty())
                .map(this::open)
                .toList();
    }

    private Open open(List<FollowedCommitment> alike) {
        return Open.of(
                alike.stream().map(FollowedCommitment::id).toList(),
                text("commitment.open." + alike.get(0).standing(), alike.size()) + ": "
                        + Open.list(alike.stream()
                                .map(it ->
                                        it.by().name() + ", " + it.commitment().description())));
    }

    private static long count(List<FollowedCommitment> all, CommitmentStanding standing) {
        return all.stream().filter(it -> it.standing() == standing).count();
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
