package org.hito.notification;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Condition;
import org.hito.council.round.Dispute;
import org.hito.council.round.Round;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.recordedvote.DecisionDisputed;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.rule.Vote;
import org.hito.council.session.recordedvote.HandsRecorded;
import org.hito.council.session.recordedvote.PhoneVoteRecorded;
import org.hito.council.session.recordedvote.RecordedHands;
import org.hito.council.session.recordedvote.RecordedVoteNotices;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Tells a member which votes others have recorded in her name, and the chair when a decision depends on disputed votes. It
 * cannot be switched off.
 */
@Component
class RecordedVoteNotification implements NotificationKind {

    private static final String ITEM = "item";
    private static final String MEMBER = "member";
    private static final String VOTE = "recordedVote";
    private static final String RECORDED_BY = "recordedBy";
    private static final String GROUNDS = "grounds";

    private final Outbox outbox;
    private final RoundNotificationContent rounds;
    private final RecordedHands hands;
    private final RecordedVoteNotices notices;
    private final Objections objections;
    private final Bodies bodies;
    private final People people;
    private final ItemTitles titles;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final PhonedVotes phoneVotes;
    private final CloseRound closeRound;

    RecordedVoteNotification(
            Outbox outbox,
            RoundNotificationContent rounds,
            RecordedHands hands,
            RecordedVoteNotices notices,
            Objections objections,
            Bodies bodies,
            People people,
            ItemTitles titles,
            DateFormatter dateFormatter,
            MessageSource texts,
            PhonedVotes phoneVotes,
            CloseRound closeRound) {
        this.outbox = outbox;
        this.rounds = rounds;
        this.hands = hands;
        this.notices = notices;
        this.objections = objections;
        this.bodies = bodies;
        this.people = people;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.phoneVotes = phoneVotes;
        this.closeRound = closeRound;
    }

    @Override
    public String name() {
        return "RECORDED_VOTE";
    }

    @Override
    public int order() {
        return 5;
    }

    @Override
    public boolean optional() {
        return false;
    }

    /** The event keeps the vote, because the secretary may replace it before the mail is written. */
    @EventListener
    void on(PhoneVoteRecorded event) {
        PhonedVotes.PhonedVote vote = event.vote();
        outbox.putForEveryone(
                this,
                event.round().toString(),
                Map.of(
                        ITEM,
                        event.item().toString(),
                        MEMBER,
                        vote.person().toString(),
                        VOTE,
                        vote.vote().name(),
                        RECORDED_BY,
                        vote.writtenBy().toString(),
                        GROUNDS,
                        Objects.toString(vote.grounds(), "")));
    }

    @EventListener
    void on(HandsRecorded event) {
        outbox.putForEveryone(
                this, event.session().toString(), Map.of(MEMBER, event.person().toString()));
    }

    @EventListener
    void on(DecisionDisputed event) {
        if (event.dispute().decisive()) {
            outbox.putForEveryone(
                    this,
                    event.round().toString(),
                    Map.of(ITEM, event.item().id().toString()),
                    "disputed:" + event.round());
        }
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent event) {
        UUID subject = UUID.fromString(event.subject());
        if (!event.facts().containsKey(ITEM)) {
            return session(subject, id(event, MEMBER));
        }
        return rounds.find(id(event, ITEM), subject)
                .flatMap(round -> event.facts().containsKey(VOTE)
                        ? Optional.of(phone(round, event))
                        : Dispute.of(round).map(it -> disputed(round, it)));
    }

    @Override
    public void delivered(OutboxEvent event, UUID member) {
        if (event.facts().containsKey(VOTE)) {
            UUID round = UUID.fromString(event.subject());
            phoneVotes.recordTold(round, member, Vote.valueOf(event.fact(VOTE)), event.at(), PhonedVotes.Told.BY_MAIL);
            closeRound.ifSettled(round);
        }
    }

    @Override
    public void undelivered(OutboxEvent event, UUID member) {
        if (event.facts().containsKey(VOTE)) {
            notices.notMailed(member, id(event, RECORDED_BY), "/rounds/" + event.subject());
        } else if (event.facts().containsKey(MEMBER)) {
            hands.of(UUID.fromString(event.subject()), member).stream()
                    .findFirst()
                    .ifPresent(it -> notices.notMailed(member, it.recordedBy(), "/sessions/" + event.subject()));
        }
    }

    private NotificationContent phone(Round round, OutboxEvent event) {
        return rounds.of(round, Set.of(id(event, MEMBER)), "notification.phone-vote")
                .with(VOTE, text("Vote." + event.fact(VOTE)))
                .with(GROUNDS, event.fact(GROUNDS).isEmpty() ? null : event.fact(GROUNDS))
                .with(RECORDED_BY, name(id(event, RECORDED_BY)))
                .with("deadline", round.open() ? dateFormatter.moment(round.deadline()) : null);
    }

    private Optional<NotificationContent> session(UUID session, UUID member) {
        List<RecordedHands.Hand> recorded = hands.of(session, member);
        return recorded.stream().findFirst().map(RecordedHands.Hand::round).map(first -> {
            Instant ended = Objects.requireNonNullElse(first.end().at(), first.openedAt());
            return NotificationContent.of(Set.of(member), "notification.hand-votes", "/sessions/" + session)
                    .with("day", dateFormatter.day(ended))
                    .with("body", bodies.get(first.item().body()).nameAt(ended))
                    .with("recordedVotes", recorded.stream().map(this::line).collect(Collectors.joining(" ")))
                    .with("objectUntil", dateFormatter.day(objections.deadline(ended)));
        });
    }

    private String line(RecordedHands.Hand hand) {
        List<String> chosen = hand.chosen();
        String vote = chosen == null
                ? text("Vote." + hand.ballot().vote())
                : chosen.isEmpty() ? text("council.choice.blank") : String.join(", ", chosen);
        String words = Stream.concat(
                        Stream.ofNullable(hand.ballot().grounds()),
                        hand.ballot().conditions().stream().map(Condition::text))
                .collect(Collectors.joining("; "));
        return text(
                        "notification.hand-votes.line",
                        titles.say(hand.round().item().title()),
                        vote,
                        name(hand.recordedBy()))
                + (words.isEmpty() ? "" : " " + text("notification.hand-votes.words", words));
    }

    private NotificationContent disputed(Round round, Dispute dispute) {
        Set<UUID> chair = bodies.seats(round.item().body()).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .collect(Collectors.toSet());
        return rounds.of(round, chair, "notification.decision-disputed")
                .with("dispute", dispute.sentence().in(texts, LocaleContextHolder.getLocale()));
    }

    private static UUID id(OutboxEvent event, String fact) {
        return UUID.fromString(event.fact(fact));
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElse("");
    }

    private String text(String key, Object... args) {
        return texts.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
