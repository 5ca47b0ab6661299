package org.hito.council.minutes;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundStatus;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionStatus;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Has the minutes of a vote in writing drafted, by the chair, who names a secretary, or by the secretary of the initiative. */
@Component
public class TellWrittenVote {

    private final RoundAccess rounds;
    private final WrittenVotes votes;
    private final Bodies bodies;
    private final GatherSources gather;
    private final MinutesTable table;
    private final CanonicalText canonical;
    private final MinutesTrail trail;
    private final People people;
    private final MessageSource texts;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    TellWrittenVote(
            RoundAccess rounds,
            WrittenVotes votes,
            Bodies bodies,
            GatherSources gather,
            MinutesTable table,
            CanonicalText canonical,
            MinutesTrail trail,
            People people,
            MessageSource texts,
            CommunityCalendar calendar,
            ApplicationEventPublisher events,
            Clock clock) {
        this.rounds = rounds;
        this.votes = votes;
        this.bodies = bodies;
        this.gather = gather;
        this.table = table;
        this.canonical = canonical;
        this.trail = trail;
        this.people = people;
        this.texts = texts;
        this.calendar = calendar;
        this.events = events;
        this.clock = clock;
    }

    Permission permission(Round round) {
        UUID person = people.current().id();
        return Permission.granted()
                .unless(
                        !person.equals(chair(round)) && !votes.keeps(round, person),
                        () -> new NotAllowed("problem.vote-not-told-by"))
                .unless(
                        round.call().inSession() || round.end().status() != RoundStatus.CLOSED,
                        () -> new StateMoved("problem.vote-not-written"))
                .unless(votes.told(round.id()), () -> StateMoved.slip("problem.vote-told"));
    }

    /**
     * @param named username of who keeps the minutes, or null for whoever acts or the secretary of the initiative
     * @return id of the minutes
     */
    @Transactional
    public UUID execute(UUID id, @Nullable String named) {
        Round round = rounds.lock(id);
        permission(round).require();
        UUID chair = chair(round);
        if (chair == null) {
            throw new StateMoved("problem.minutes-without-chair");
        }
        UUID secretary = secretary(round, chair, named);
        SessionSources sources = gather.of(asked(round, chair, secretary));
        int number = table.nextNumber(round.item().body());
        MinutesText spanish = write(sources, number, DraftMinutes.SPANISH);
        MinutesText english = write(sources, number, Locale.ENGLISH);
        Minutes minutes = new Minutes(
                UUID.randomUUID(),
                round.item().body(),
                number,
                null,
                round.id(),
                null,
                chair,
                secretary,
                round.openedAt(),
                spanish,
                english,
                canonical.digest(spanish),
                clock.instant(),
                MinutesStatus.DRAFT,
                null,
                List.of(),
                List.of(),
                null);
        table.add(minutes);
        trail.told(minutes, round.item().title());
        trail.drafted(minutes, canonical.digest(english));
        events.publishEvent(new MinutesDrafted(minutes.id(), minutes.body()));
        return minutes.id();
    }

    private MinutesText write(SessionSources sources, int number, Locale language) {
        return new VoteMinutes(sources, new Wording(texts, language, calendar, sources.names())).write(number);
    }

    private @Nullable UUID chair(Round round) {
        return bodies.seats(round.item().body()).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .map(Seat::holder)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private UUID secretary(Round round, UUID chair, @Nullable String named) {
        UUID acting = people.current().id();
        if (!acting.equals(chair)) {
            return acting;
        }
        return votes.secretaries(round).stream()
                .filter(it -> named == null || named.isBlank() || it.username().equals(named))
                .findFirst()
                .map(PersonView::id)
                .orElseThrow(() -> new BadInput("problem.vote-without-secretary"));
    }

    /** Minutes are written from sessions: a vote in writing is one with a single point, at which nobody had to be. */
    private static Session asked(Round round, UUID chair, UUID secretary) {
        Instant over = Objects.requireNonNull(round.end().at());
        return new Session(
                round.id(),
                round.item().body(),
                secretary,
                SessionMode.REMOTE,
                "",
                "",
                round.isSecondCall(),
                chair,
                round.openedAt(),
                round.openedAt(),
                0,
                SessionStatus.CLOSED,
                round.openedAt(),
                over,
                null,
                null,
                List.of(),
                List.of(new AgendaPoint(
                        1,
                        round.item().id(),
                        round.item().title(),
                        round.item().kind(),
                        round.item().initiative(),
                        false,
                        AgendaStatus.DECIDED,
                        round.id(),
                        0,
                        0,
                        null,
                        List.of())),
                List.of(),
                0);
    }
}
