package org.hito.council.round.web;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.Item;
import org.hito.council.round.BallotContent;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.DecidedConditions;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Objection;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RemainingVotes;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.ballot.AdoptedConditions;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.round.recordedvote.Objections;
import org.hito.council.round.recusal.ClaimRecusal;
import org.hito.council.round.recusal.RuleOnRecusal;
import org.hito.council.round.web.RoundView.SecretVoteView;
import org.hito.council.rule.Choice;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.Tally;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds {@link RoundView}s in the current user's language, leaving out what the user may not see. */
@Component
public class RoundViews implements ApiView<Round, RoundView> {

    private final RoundContextLoader contextLoader;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final People people;
    private final MessageSource texts;
    private final SessionLookup sessionLookup;
    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final ClaimRecusal claims;
    private final Commands commands;
    private final MatterHandlers matters;
    private final Objections objections;
    private final DecidedConditions decidedConditions;
    private final AdoptedConditions adopted;

    RoundViews(
            RoundContextLoader contextLoader,
            Bodies bodies,
            Initiatives initiatives,
            People people,
            MessageSource texts,
            SessionLookup sessionLookup,
            WorkingDays days,
            CommunityCalendar calendar,
            ClaimRecusal claims,
            Commands commands,
            MatterHandlers matters,
            Objections objections,
            DecidedConditions decidedConditions,
            AdoptedConditions adopted) {
        this.contextLoader = contextLoader;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.people = people;
        this.texts = texts;
        this.sessionLookup = sessionLookup;
        this.days = days;
        this.calendar = calendar;
        this.claims = claims;
        this.commands = commands;
        this.matters = matters;
        this.objections = objections;
        this.decidedConditions = decidedConditions;
        this.adopted = adopted;
    }

    public RoundView of(Round round) {
        return of(List.of(round)).get(0);
    }

    public List<RoundView> of(List<Round> rounds) {
        Map<UUID, String> about = initiatives.names(rounds.stream()
                .map(round -> round.item().initiative())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        Map<UUID, Body> known = bodies.all().stream().collect(Collectors.toMap(Body::id, it -> it));
        Map<UUID, PersonView> holders = people.all(rounds.stream()
                .flatMap(round -> Stream.concat(
                        round.roll().stream().flatMap(RollSeat::people),
                        round.objections().stream().map(Objection::person)))
                .collect(Collectors.toSet()));
        RoundPermissions reader = contextLoader.of(rounds);
        Function<Round, List<DecidedCondition>> conditions = decidedConditions.load(rounds);
        return rounds.stream()
                .map(round -> view(round, about, known, holders, conditions.apply(round), reader))
                .toList();
    }

    @Override
    public RoundView view(Round round) {
        return of(round);
    }

    /** Nothing can be decided any more where the quorum is out of reach. */
    private List<RuleMessage> possible(Round round, boolean sealed) {
        RuleMessage missing = RemainingVotes.missing(round);
        return missing == null ? round.explanation().forReader(sealed) : List.of(missing);
    }

    private RoundView view(
            Round round,
            Map<UUID, String> about,
            Map<UUID, Body> known,
            Map<UUID, PersonView> holders,
            List<DecidedCondition> conditions,
            RoundPermissions reader) {
        Item item = round.item();
        Round.End end = round.end();
        List<String> rule = sentences(round.explanation().ruleDescription());
        boolean documentsRestricted = reader.documentsHidden(round);
        boolean sealed = reader.countIsSealed(round);
        List<AnswerDifference> changes =
                documentsRestricted ? List.of() : matters.of(item).changedSince(item);
        RoundContext context = new RoundContext(round, reader);
        SortedSet<String> may = new TreeSet<>(commands.may(context));
        Set<UUID> parts = new HashSet<>();
        if (may.contains("recusal") && parts.addAll(claims.claimableSeats(context))) {
            may.add("claim");
        }
        if (parts.addAll(claimsToRuleOn(context))) {
            may.add("rule");
        }
        ObjectionViews objected = new ObjectionViews(round, reader, holders, calendar);
        return new RoundView(
                round.id(),
                new RoundView.ItemView(
                        item.id(),
                        item.kind(),
                        item.title(),
                        item.initiative() == null ? null : named(item.initiative(), about),
                        item.phase(),
                        item.submission(),
                        item.parties(),
                        reader.successions().earlier().get(item.id()),
                        reader.successions().later().get(item.id()),
                        item.aboutRequest()),
                new RoundView.Named(
                        item.body(),
                        Objects.requireNonNull(known.get(item.body())).nameAt(end.at())),
                round.number(),
                end.status(),
                documentsRestricted ? null : round.text(),
                documentsRestricted ? List.of() : item.papers(),
                documentsRestricted,
                !changes.isEmpty(),
                changes,
                new SeatViews(round, holders, reader, parts, calendar).all(),
                String.join(" ", rule),
                rule,
                round.ruleVersion(),
                round.isSecondCall(),
                round.call().inSession(),
                sentences(possible(round, sealed)),
                tally(round, round.tally(), sealed),
                calendar.at(round.openedAt()),
                calendar.at(round.deadline()),
                round.open() ? days.between(reader.now(), round.deadline()) : 0,
                round.consentUntil() == null ? null : calendar.at(round.consentUntil()),
                end.at() == null ? null : calendar.at(end.at()),
                end.by(),
                end.outcome(),
                documentsRestricted && end.status() == RoundStatus.WITHDRAWN ? null : end.grounds(),
                end.until(),
                conditions,
                ChoiceViews.of(round, documentsRestricted, sealed),
                round.chosen(),
                round.secret(),
                secretVotes(round, documentsRestricted),
                documentsRestricted ? List.of() : round.secretGrounds(),
                documentsRestricted ? List.of() : round.secretRemarks(),
                session(round),
                adopted.proposedTo(reader.person(), round),
                objected.all(),
                objected.toCountedVotes(),
                DisputeView.of(round, texts),
                recordedVote(round, reader),
                List.copyOf(may),
                parts,
                end.label(),
                end.movedToSession());
    }

    private RoundView.@Nullable RecordedVoteView recordedVote(Round round, RoundPermissions reader) {
        Instant ended = round.end().at();
        return ended == null
                        || AsOfTime.read() != null
                        || !objections
                                .latePermission(round, reader.person(), reader.now())
                                .isGranted()
                ? null
                : new RoundView.RecordedVoteView(
                        Objections.recordedFor(round, reader.person())
                                .orElseThrow()
                                .seat(),
                        calendar.at(objections.deadline(ended)));
    }

    private List<UUID> claimsToRuleOn(RoundContext context) {
        return context.round().roll().stream()
                .flatMap(seat -> seat.claims().stream())
                .map(RecusalClaim::id)
                .filter(it -> commands.permits(RuleOnRecusal.class, new RuleOnRecusal.ClaimOnRound(context, it)))
                .toList();
    }

    /** Reasons and conditions are hidden from a user with a conflict of interest, like the documents. */
    private static @Nullable List<SecretVoteView> secretVotes(Round round, boolean documentsRestricted) {
        List<BallotContent> votes = round.secretVotes();
        Choice choice = round.item().choice();
        return votes == null
                ? null
                : votes.stream()
                        .map(it -> new SecretVoteView(
                                it.vote(),
                                documentsRestricted ? null : it.grounds(),
                                documentsRestricted ? List.of() : it.conditions(),
                                choice == null ? null : choice.names(it.chosen())))
                        .toList();
    }

    private static RoundView.Named named(UUID id, Map<UUID, String> names) {
        return new RoundView.Named(id, Objects.requireNonNull(names.get(id)));
    }

    private static RoundView.TallyView tally(Round round, Tally tally, boolean sealed) {
        return new RoundView.TallyView(
                tally.seats(),
                tally.present(),
                tally.cast(),
                sealed ? null : tally.valid(),
                sealed ? Map.of() : tally.votes(),
                tally.quorumNeeded(),
                tally.quorum(),
                !sealed && tally.settled(),
                round.open() ? (sealed ? null : tally.outcome()) : round.end().outcome());
    }

    private @Nullable UUID session(Round round) {
        return round.call().inSession() || round.held()
                ? sessionLookup.of(round.id(), round.item().id()).orElse(null)
                : null;
    }

    private List<String> sentences(List<RuleMessage> reasons) {
        Locale locale = LocaleContextHolder.getLocale();
        return reasons.stream()
                .map(ruleMessage -> ruleMessage.in(texts, locale))
                .toList();
    }
}
