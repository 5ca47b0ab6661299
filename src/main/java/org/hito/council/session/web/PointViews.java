package org.hito.council.session.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.item.Item;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.round.Ballot;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.DecidedConditions;
import org.hito.council.round.PresenceQuorum;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundList;
import org.hito.council.round.consent.ObjectToConsent;
import org.hito.council.round.consent.ProposeConsent;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.round.roll.EligibleOptions;
import org.hito.council.round.web.ChoiceViews;
import org.hito.council.round.web.RoundView;
import org.hito.council.rule.Choice;
import org.hito.council.rule.Tally;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionRoles;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.ShownHand;
import org.hito.council.session.attendance.Guest;
import org.hito.council.session.attendance.GuestsAndApologies;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the views of agenda items, limited to what the current user may see and do. */
@Component
class PointViews {

    private final RoundList rounds;
    private final GuestsAndApologies guestsAndApologies;
    private final AgendaPointActions agendaPointActions;
    private final RoundContextLoader contextLoader;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final Commands commands;
    private final EligibleOptions candidates;
    private final RoundAccess access;
    private final DecidedConditions decidedConditions;

    PointViews(
            RoundList rounds,
            GuestsAndApologies guestsAndApologies,
            AgendaPointActions agendaPointActions,
            RoundContextLoader contextLoader,
            CommunityCalendar calendar,
            MessageSource texts,
            Commands commands,
            EligibleOptions candidates,
            RoundAccess access,
            DecidedConditions decidedConditions) {
        this.decidedConditions = decidedConditions;
        this.access = access;
        this.rounds = rounds;
        this.guestsAndApologies = guestsAndApologies;
        this.agendaPointActions = agendaPointActions;
        this.contextLoader = contextLoader;
        this.calendar = calendar;
        this.texts = texts;
        this.commands = commands;
        this.candidates = candidates;
    }

    List<SessionView.PointView> of(
            Session session, SessionRoles sessionRoles, Map<UUID, PersonView> names, Map<UUID, String> initiatives) {
        Map<UUID, Round> voted =
                rounds
                        .all(session.agenda().stream()
                                .map(AgendaPoint::round)
                                .filter(Objects::nonNull)
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(Round::id, Function.identity()));
        List<Guest> guests = guestsAndApologies.guests(session.id());
        Function<Round, List<DecidedCondition>> conditions = decidedConditions.load(voted.values());
        return session.agenda().stream()
                .map(point ->
                        view(session, point, round(point, voted), sessionRoles, names, initiatives, guests, conditions))
                .toList();
    }

    /** Returns the session's own round, or the written vote that was postponed to it. */
    private @Nullable Round round(AgendaPoint point, Map<UUID, Round> voted) {
        UUID own = point.round();
        return own == null ? rounds.last(point.item()).orElse(null) : voted.get(own);
    }

    private SessionView.PointView view(
            Session session,
            AgendaPoint point,
            @Nullable Round round,
            SessionRoles sessionRoles,
            Map<UUID, PersonView> names,
            Map<UUID, String> initiatives,
            List<Guest> guests,
            Function<Round, List<DecidedCondition>> conditions) {
        UUID reader = sessionRoles.person();
        Round own = point.round() == null ? null : round;
        boolean closed = access.isRecused(reader, point.item());
        Tally tally = own == null ? null : own.tally();
        boolean sealed = own != null && contextLoader.of(own).countIsSealed(own);
        UUID initiative = point.initiative();
        return new SessionView.PointView(
                point.number(),
                point.item(),
                point.title(),
                point.kind(),
                initiative == null ? null : new RoundView.Named(initiative, initiatives.getOrDefault(initiative, "")),
                point.status(),
                closed || point.kind() == ItemKind.MILESTONE ? null : text(point, round),
                closed,
                round == null ? null : round.id(),
                own != null,
                own == null ? point.present() : PresenceQuorum.of(own),
                tally == null ? point.needed() : tally.quorumNeeded(),
                own == null ? List.of() : sentences(own, sealed),
                own == null || own.consentUntil() == null ? null : calendar.at(own.consentUntil()),
                tally == null ? 0 : tally.cast(),
                tally == null ? 0 : tally.seats(),
                tally == null || sealed ? Map.of() : tally.votes(),
                own == null ? null : own.end().outcome(),
                own == null ? null : own.chosen(),
                own == null || closed ? List.of() : conditions.apply(own),
                closed ? null : point.grounds(),
                own == null
                        ? List.of()
                        : own.roll().stream()
                                .filter(RollSeat::recused)
                                .map(it -> new SessionView.RecusalLine(
                                        it.institution(),
                                        Objects.requireNonNull(it.recusal()).kind()))
                                .toList(),
                own == null ? List.of() : hands(session, point, own, names, sessionRoles),
                own != null && own.seatFor(reader).filter(RollSeat::voted).isPresent(),
                point.onlyInSession(),
                point.place(),
                point.heard(),
                point.slot().last(),
                point.slot().presenter(),
                point.slot().minutes(),
                secret(point, own),
                closed ? List.of() : documents(point, round),
                guests.stream().filter(it -> it.number() == point.number()).toList(),
                own == null ? unopenedChoice(rounds.item(point.item()), closed) : ChoiceViews.of(own, closed, sealed),
                own == null || !own.open()
                        ? List.of()
                        : presentNames(session, own, it -> it.votesInRoom() && !it.voted(), names),
                own == null || !own.open() ? List.of() : presentNames(session, own, it -> !it.votesInRoom(), names),
                own == null ? null : DisputeView.of(own, texts),
                may(session, point, own, sessionRoles));
    }

    /** Returns the names of the people now present for the matching seats. */
    private static List<String> presentNames(
            Session session, Round round, Predicate<RollSeat> wanted, Map<UUID, PersonView> names) {
        Set<UUID> seats =
                round.roll().stream().filter(wanted).map(RollSeat::seat).collect(Collectors.toSet());
        return session.seats().stream()
                .filter(it -> it.present() && seats.contains(it.seat()))
                .flatMap(it -> Stream.ofNullable(it.person()))
                .map(it -> SessionViews.who(it, names).name())
                .toList();
    }

    private boolean secret(AgendaPoint point, @Nullable Round own) {
        return own == null ? rounds.item(point.item()).secret() : own.secret();
    }

    private List<ItemDocument> documents(AgendaPoint point, @Nullable Round round) {
        return (round == null ? rounds.item(point.item()) : round.item()).papers();
    }

    private String text(AgendaPoint point, @Nullable Round round) {
        return round == null ? rounds.item(point.item()).text() : round.text();
    }

    private List<String> sentences(Round round, boolean sealed) {
        return round.explanation().forReader(sealed).stream()
                .map(it -> it.in(texts, LocaleContextHolder.getLocale()))
                .toList();
    }

    private List<SessionView.HandView> hands(
            Session session, AgendaPoint point, Round round, Map<UUID, PersonView> names, SessionRoles sessionRoles) {
        boolean readsBallots = contextLoader.of(round).readsBallots(round) && access.mayReadDocuments(point.item())
                || sessionRoles.keeps();
        // Only the chair can count despite an objection, so the chair must see it.
        boolean readsObjected = sessionRoles.chairs() && access.mayReadDocuments(point.item());
        return point.hands().stream()
                .map(hand -> hand(
                        session,
                        hand,
                        round,
                        names,
                        sessionRoles.person(),
                        readsBallots || (readsObjected && hand.objection() != null)))
                .toList();
    }

    private SessionView.HandView hand(
            Session session,
            ShownHand hand,
            Round round,
            Map<UUID, PersonView> names,
            UUID reader,
            boolean readsBallots) {
        SessionSeat seat = session.seats().stream()
                .filter(it -> it.seat().equals(hand.seat()))
                .findFirst()
                .orElseThrow();
        UUID person = round.roll().stream()
                .filter(it -> it.seat().equals(hand.seat()))
                .flatMap(it -> Stream.ofNullable(it.voter()))
                .findFirst()
                .orElse(seat.person());
        boolean mine = reader.equals(person);
        boolean shown = readsBallots || mine || hand.recordedBy().equals(reader);
        Ballot counted = round.seat(hand.seat()).counted();
        return new SessionView.HandView(
                hand.seat(),
                seat.institution(),
                person == null ? null : SessionViews.who(person, names).name(),
                shown ? hand.vote() : null,
                shown ? option(hand, round) : null,
                mine && counted != null && hand.stillCounts(counted) ? counted.grounds() : null,
                SessionViews.who(hand.recordedBy(), names).name(),
                calendar.at(hand.at()),
                shown ? hand.objection() : null,
                !hand.stillCounts(counted),
                mine);
    }

    private static @Nullable String option(ShownHand hand, Round round) {
        Choice choice = round.item().choice();
        if (choice == null) {
            return null;
        }
        return hand.option() != null
                ? choice.option(hand.option()).name()
                : round.roll().stream()
                        .filter(it -> it.seat().equals(hand.seat()))
                        .flatMap(it -> Stream.ofNullable(it.counted()))
                        .filter(it -> hand.stillCounts(it) && !it.chosen().isEmpty())
                        .map(it -> choice.named(it.chosen()))
                        .findFirst()
                        .orElse(null);
    }

    /** The permitted actions: those of the session, plus voting, which the round decides. */
    private List<String> may(Session session, AgendaPoint point, @Nullable Round round, SessionRoles sessionRoles) {
        UUID reader = sessionRoles.person();
        boolean votes = point.status() == AgendaStatus.OPEN
                && round != null
                && session.seatFor(reader)
                        .filter(it -> it.present() && reader.equals(it.person()))
                        .isPresent()
                && round.seatFor(reader).filter(RollSeat::mayVote).isPresent();
        return Stream.of(
                        votes ? Stream.of("vote") : Stream.<String>empty(),
                        agendaPointActions.at(session, point, sessionRoles).stream(),
                        point.status() == AgendaStatus.OPEN && round != null ? consents(round) : Stream.<String>empty())
                .flatMap(it -> it)
                .toList();
    }

    private Stream<String> consents(Round round) {
        RoundContext context = contextLoader.context(round);
        return Stream.of(ProposeConsent.class, ObjectToConsent.class)
                .filter(it -> commands.permits(it, context))
                .map(it -> commands.definition(it).route().may());
    }

    private RoundView.@Nullable ChoiceView unopenedChoice(Item item, boolean documentsRestricted) {
        return ChoiceViews.of(item, candidates.ineligible(item), documentsRestricted);
    }
}
