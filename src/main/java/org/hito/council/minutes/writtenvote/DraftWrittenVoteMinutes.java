package org.hito.council.minutes.writtenvote;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.minutes.MinutesId;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.draft.DraftMinutes;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.council.minutes.text.MinutesSourceLoader;
import org.hito.council.minutes.text.MinutesSources;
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
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;

/** Drafts the minutes of a written vote, at the request of the chair or of the initiative's secretary. */
@CommandRoute(
        name = "tell-written-vote",
        summary = "Draft the minutes of a written vote; the id is that of its round",
        page = "/minutes/votes/{id}",
        operation = "minutes_tell",
        status = HttpStatus.CREATED,
        optionalBody = true,
        errors = CommandRoute.Errors.ALL)
public class DraftWrittenVoteMinutes
        implements InputCommand<Round, WrittenVoteMinutesRequest, MinutesId>, SubjectLoader<Round> {

    private final RoundAccess rounds;
    private final WrittenVotes votes;
    private final Bodies bodies;
    private final MinutesSourceLoader minutesSourceLoader;
    private final MinutesTable table;
    private final CanonicalMinutesText canonical;
    private final MinutesAuditWriter auditLog;
    private final People people;
    private final MessageSource texts;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    DraftWrittenVoteMinutes(
            RoundAccess rounds,
            WrittenVotes votes,
            Bodies bodies,
            MinutesSourceLoader minutesSourceLoader,
            MinutesTable table,
            CanonicalMinutesText canonical,
            MinutesAuditWriter auditLog,
            People people,
            MessageSource texts,
            CommunityCalendar calendar,
            ApplicationEventPublisher events,
            Clock clock) {
        this.rounds = rounds;
        this.votes = votes;
        this.bodies = bodies;
        this.minutesSourceLoader = minutesSourceLoader;
        this.table = table;
        this.canonical = canonical;
        this.auditLog = auditLog;
        this.people = people;
        this.texts = texts;
        this.calendar = calendar;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public Permission permission(Round round) {
        UUID person = people.current().id();
        return Permission.granted()
                .unless(
                        !person.equals(chair(round)) && !votes.servesAsSecretary(round, person),
                        () -> new NotAllowed("problem.vote-not-told-by"));
    }

    @Override
    public Permission precondition(Round round) {
        return Permission.granted()
                .unless(
                        round.call().inSession() || round.end().status() != RoundStatus.CLOSED,
                        () -> new StateConflict("problem.vote-not-written"))
                .unless(votes.hasMinutes(round.id()), () -> StateConflict.harmless("problem.vote-told"));
    }

    @Override
    public MinutesId execute(Round round, WrittenVoteMinutesRequest input, InputCheck check) {
        check.validate();
        UUID chair = chair(round);
        if (chair == null) {
            throw new StateConflict("problem.minutes-without-chair");
        }
        UUID secretary = secretary(round, chair, input.secretary());
        MinutesSources sources = minutesSourceLoader.of(asSession(round, chair, secretary));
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
        auditLog.writtenVoteDrafted(minutes, round.item().title());
        auditLog.drafted(minutes, canonical.digest(english));
        events.publishEvent(new MinutesDrafted(minutes.id(), minutes.body()));
        return new MinutesId(minutes.id());
    }

    @Override
    public Redirect redirect(Round round, MinutesId created, Redirect standard) {
        return standard.to("/minutes/" + created.id());
    }

    @Override
    public String location(MinutesId created) {
        return "/api/minutes/" + created.id();
    }

    @Override
    public Round find(Target target) {
        return rounds.visible(target.id("problem.not-found"));
    }

    @Override
    public Round lock(Target target) {
        return rounds.lock(target.id("problem.not-found"));
    }

    @Override
    public String page(Round round) {
        return "/minutes";
    }

    /** Generates the text of existing minutes again. */
    CanonicalMinutesText.Bilingual rewrite(Minutes minutes, Round round) {
        MinutesSources sources = minutesSourceLoader.of(asSession(round, minutes.chair(), minutes.secretary()));
        return new CanonicalMinutesText.Bilingual(
                write(sources, minutes.number(), DraftMinutes.SPANISH),
                write(sources, minutes.number(), Locale.ENGLISH));
    }

    private MinutesText write(MinutesSources sources, int number, Locale language) {
        return new WrittenVoteMinutesWriter(sources, new MinutesFormatter(texts, language, calendar, sources.names()))
                .write(number);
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

    /**
     * Represents the written vote as a session with one agenda item and no attendance, because minutes are generated from
     * sessions.
     */
    private static Session asSession(Round round, UUID chair, UUID secretary) {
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
