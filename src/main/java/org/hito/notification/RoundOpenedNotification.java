package org.hito.notification;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.lifecycle.RoundOpened;
import org.hito.council.round.roll.VoteReassigned;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Notifies a council's members that a written vote has opened. Votes taken in a meeting need no mail. */
@Component
class RoundOpenedNotification implements NotificationKind {

    private final Outbox outbox;
    private final RoundNotificationContent rounds;

    RoundOpenedNotification(Outbox outbox, RoundNotificationContent rounds) {
        this.outbox = outbox;
        this.rounds = rounds;
    }

    @Override
    public String name() {
        return "ROUND_OPENED";
    }

    @Override
    public int order() {
        return 20;
    }

    @EventListener
    void on(RoundOpened event) {
        outbox.put(this, event.round().toString(), Map.of("item", event.item().toString()));
    }

    @EventListener
    void on(VoteReassigned event) {
        for (UUID voter : event.newVoters()) {
            outbox.put(
                    this,
                    event.round() + "/" + voter,
                    Map.of("item", event.item().toString()));
        }
    }

    /** The subject is the round, followed by a person if the mail is only for someone who took over a vote. */
    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        List<UUID> subject = Stream.of(outboxEvent.subject().split("/"))
                .map(UUID::fromString)
                .toList();
        return rounds.find(UUID.fromString(outboxEvent.fact("item")), subject.get(0))
                .filter(it -> it.open() && !it.call().inSession())
                .map(round -> {
                    Set<UUID> readers = RecipientResolver.awaited(round).stream()
                            .filter(it -> subject.size() == 1 || subject.contains(it))
                            .collect(Collectors.toSet());
                    return rounds.callToVote(round, readers, "notification.round-opened");
                });
    }
}
