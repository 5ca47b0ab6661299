package org.hito.council.session.recordedvote;

import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.Ballot;
import org.hito.council.round.BallotCast;
import org.hito.council.round.Round;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundList;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.insession.PhoneVotesCarriedOver;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.council.round.matter.RoundRecalled;
import org.hito.council.round.recordedvote.DecisionDisputed;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.session.SessionReader;
import org.hito.council.session.proceedings.SessionClosed;
import org.hito.identity.AccountMail;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Tells members of the votes that were recorded for them, for as long as they can object. Its events cause the mails. */
@Component
public class RecordedVoteNotices {

    /** The event of the notification that tells a member of her phone vote. */
    public static final String PHONE_VOTE = CouncilAuditEvents.VOTE_PHONED;

    private static final String HANDS = "council.hands-recorded";
    private static final String NOT_MAILED = "council.vote-not-mailed";
    private static final String NO_MAIL_SERVER = "council.hands-not-mailed";
    private static final String DISPUTED = "council.decision-disputed";

    private final InAppNotifications inAppNotifications;
    private final Objections objections;
    private final RecordedHands hands;
    private final SessionReader sessions;
    private final RoundList rounds;
    private final People people;
    private final AccountMail mail;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final PhonedVotes phoneVotes;
    private final SessionLookup sessionLookup;

    RecordedVoteNotices(
            InAppNotifications inAppNotifications,
            Objections objections,
            RecordedHands hands,
            SessionReader sessions,
            RoundList rounds,
            People people,
            AccountMail mail,
            ApplicationEventPublisher events,
            Clock clock,
            PhonedVotes phoneVotes,
            SessionLookup sessionLookup) {
        this.inAppNotifications = inAppNotifications;
        this.objections = objections;
        this.hands = hands;
        this.sessions = sessions;
        this.rounds = rounds;
        this.people = people;
        this.mail = mail;
        this.events = events;
        this.clock = clock;
        this.phoneVotes = phoneVotes;
        this.sessionLookup = sessionLookup;
    }

    /** Those who have no address, or all if this installation sends no mail. */
    Set<UUID> unreachable(Collection<UUID> members) {
        Set<UUID> reached = mail.enabled() ? people.addressees(members).keySet() : Set.of();
        return members.stream().filter(it -> !reached.contains(it)).collect(Collectors.toSet());
    }

    void phoned(Round round, PhonedVotes.PhonedVote vote) {
        inAppNotifications.putLatest(
                List.of(key(vote.person())),
                CouncilAuditEvents.VOTE_PHONED,
                Map.of("title", round.item().title()),
                path(round.id()),
                objections.deadline(round.deadline()));
        events.publishEvent(new PhoneVoteRecorded(round.id(), round.item().id(), vote));
    }

    /** Withdraws the member's notice once nothing is left to object to, and tells whoever recorded a vote by phone. */
    void objected(Round round, UUID member) {
        if (round.call().inSession()) {
            sessionLookup
                    .of(round.id(), round.item().id())
                    .filter(it -> hands.open(sessions.of(it), member).isEmpty())
                    .ifPresent(it -> inAppNotifications.withdraw(key(member), HANDS, "/sessions/" + it));
            return;
        }
        inAppNotifications.withdraw(key(member), CouncilAuditEvents.VOTE_PHONED, path(round.id()));
        phoneVotes.of(round.id()).stream()
                .filter(it -> it.person().equals(member))
                .forEach(it -> notifyRecorder(
                        it.writtenBy(), CouncilAuditEvents.VOTE_PHONED_OBJECTED, member, path(round.id())));
    }

    /** Asks whoever recorded a vote to tell the member in another way. */
    public void notMailed(UUID member, UUID recordedBy, String path) {
        notifyRecorder(recordedBy, NOT_MAILED, member, path);
    }

    private void notifyRecorder(UUID recordedBy, String event, UUID member, String path) {
        String name = people.find(member).map(PersonView::displayName).orElse("");
        inAppNotifications.put(List.of(key(recordedBy)), event, Map.of("name", name, "path", path), null);
    }

    /** The members can object only in the new round, so they need its link. */
    @EventListener
    void on(PhoneVotesCarriedOver event) {
        Round round = rounds.get(event.round());
        phoneVotes.of(round.id()).forEach(it -> phoned(round, it));
    }

    @EventListener
    void on(BallotCast event) {
        event.replacedPhoneVoters()
                .forEach(it ->
                        inAppNotifications.withdraw(key(it), CouncilAuditEvents.VOTE_PHONED, path(event.round())));
    }

    @EventListener
    void on(RoundClosed event) {
        ended(event.round());
    }

    @EventListener
    void on(RoundLapsed event) {
        ended(event.round());
    }

    @EventListener
    void on(RoundAdjourned event) {
        ended(event.round());
    }

    @EventListener
    void on(RoundRecalled event) {
        ended(event.round());
    }

    @EventListener
    void on(SessionClosed event) {
        String path = "/sessions/" + event.session();
        Map<UUID, List<RecordedHands.Hand>> byMember = hands.all(sessions.of(event.session())).stream()
                .collect(Collectors.groupingBy(RecordedHands.Hand::person));
        byMember.keySet().forEach(member -> {
            inAppNotifications.putLatest(List.of(key(member)), HANDS, Map.of(), path, objections.deadline(event.at()));
            events.publishEvent(new HandsRecorded(event.session(), member));
        });
        if (mail.enabled()) {
            unreachable(byMember.keySet())
                    .forEach(it -> notMailed(
                            it, Objects.requireNonNull(byMember.get(it)).get(0).recordedBy(), path));
        } else {
            byMember.values().stream()
                    .flatMap(List::stream)
                    .map(RecordedHands.Hand::recordedBy)
                    .distinct()
                    .forEach(
                            it -> inAppNotifications.put(List.of(key(it)), NO_MAIL_SERVER, Map.of("path", path), null));
        }
    }

    @EventListener
    void on(DecisionDisputed event) {
        if (event.dispute().decisive()) {
            inAppNotifications.putLatest(
                    List.of(InAppNotifications.key("chair", event.item().body())),
                    DISPUTED,
                    Map.of("title", event.item().title()),
                    "/bodies/" + event.item().body() + "/sessions/new/" + event.round(),
                    CommunityCalendar.NEVER);
            inAppNotifications.putLatest(
                    List.of(key(event.item().submitter())),
                    "council.own-matter-disputed",
                    Map.of("title", event.item().title()),
                    path(event.round()) + "#objections",
                    objections.deadline(clock.instant()));
        }
    }

    /** Only the members whose phone votes were counted can still object. */
    private void ended(UUID id) {
        Round round = rounds.get(id);
        List<String> counted = round.roll().stream()
                .filter(it -> it.votedBy(Ballot.Way.PHONE))
                .flatMap(it -> Stream.ofNullable(it.voter()))
                .map(RecordedVoteNotices::key)
                .toList();
        inAppNotifications.keepOnly(
                counted, CouncilAuditEvents.VOTE_PHONED, path(id), objections.deadline(clock.instant()));
    }

    private static String key(UUID person) {
        return InAppNotifications.key("owner", person);
    }

    private static String path(UUID round) {
        return "/rounds/" + round;
    }
}
