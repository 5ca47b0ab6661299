package org.hito.assurance.proof;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.Dispute;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.council.rule.RuleMessage;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Formats voting rounds for the pages of a proof (a ZIP file that auditors verify offline): the outcome or the outcomes
 * still possible, and who voted what.
 */
@Component
class ProofVoteFormatter {

    /**
     * @param asked the text put to the body, line by line
     * @param open whether it still accepts ballots
     * @param day when it ended, or its deadline
     * @param reasons the reasons for the outcome
     * @param seats in roll order
     * @param conditions the conditions of the approval, in their current state
     * @param rule the voting rule, sentence by sentence
     */
    public record Vote(
            String title,
            List<String> asked,
            boolean open,
            String day,
            String outcome,
            List<String> reasons,
            List<Seat> seats,
            List<Condition> conditions,
            List<String> rule,
            int ruleVersion) {}

    /**
     * @param due the deadline for meeting it
     * @param settled when it was settled, or null
     */
    public record Condition(
            String text,
            String state,
            String due,
            @Nullable String settled,
            @Nullable Evidence evidence) {}

    /** @param files the files that the proof includes */
    public record Evidence(String text, String by, String at, List<File> files) {}

    public record File(String name, String path) {}

    /**
     * @param substitute names the person who voted for the holder, or null
     * @param said the vote, or that the seat did not vote
     * @param conditions the conditions that it requests, each with its date
     * @param way how a vote not cast on a device was given (by show of hands, phone or silence), or how an undeclared
     *     recusal arose; otherwise null
     * @param grounds the reason for the vote or recusal; the reasons for upholding a claim are shown with that claim
     * @param claims requests by others for its recusal
     */
    public record Seat(
            String institution,
            @Nullable String holder,
            @Nullable String substitute,
            String said,
            @Nullable String way,
            @Nullable String grounds,
            List<String> conditions,
            List<Claim> claims) {}

    /**
     * @param by who requested the recusal
     * @param ruled who ruled and how, or that there was no ruling
     * @param reasons the reasons for the ruling, or null
     */
    public record Claim(
            String by,
            String grounds,
            String ruled,
            @Nullable String reasons) {}

    private final ItemTitles titles;
    private final ConditionList conditions;
    private final PhonedVotes phoned;
    private final People people;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;

    ProofVoteFormatter(
            ItemTitles titles,
            ConditionList conditions,
            PhonedVotes phoned,
            People people,
            MessageSource messages,
            DateFormatter dateFormatter) {
        this.titles = titles;
        this.conditions = conditions;
        this.phoned = phoned;
        this.people = people;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
    }

    /**
     * @param read selects the rounds whose ballots the requester may read; the others show only who has voted
     * @param documents the proof's documents, which include the evidence files
     */
    List<Vote> of(List<Round> rounds, Predicate<Round> read, List<ProofDocument> documents) {
        Map<UUID, List<TrackedCondition>> set = conditions
                .ofRounds(rounds.stream().map(Round::id).toList())
                .stream()
                .collect(Collectors.groupingBy(TrackedCondition::round));
        return rounds.stream()
                .map(it -> of(
                        it,
                        titles.sayAll(FrozenText.lines(it.text())),
                        set.getOrDefault(it.id(), List.of()).stream()
                                .map(condition -> condition(condition, documents))
                                .toList(),
                        read.test(it)))
                .toList();
    }

    private Condition condition(TrackedCondition condition, List<ProofDocument> documents) {
        TrackedCondition.Settled settled = condition.settled();
        TrackedCondition.Evidence shown = condition.evidence();
        return new Condition(
                condition.text(),
                message("status." + condition.status()),
                dateFormatter.day(condition.due()),
                settled == null ? null : dateFormatter.moment(settled.at()),
                shown == null
                        ? null
                        : new Evidence(
                                shown.text(),
                                name(shown.by()),
                                dateFormatter.moment(shown.at()),
                                documents.stream()
                                        .filter(it -> shown.documents()
                                                .contains(it.of().getOrDefault("document", "")))
                                        .map(it -> new File(it.name().get(), it.path()))
                                        .toList()));
    }

    private Vote of(Round round, List<String> question, List<Condition> conditions, boolean read) {
        Map<UUID, PersonView> sitting = people.all(round.roll().stream()
                .flatMap(it -> Stream.of(it.holder(), it.substitute()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        Map<UUID, String> byPhone = byPhone(round);
        Round.End end = round.end();
        List<String> chosen = round.chosen();
        String outcome = chosen != null && !chosen.isEmpty()
                ? String.join("; ", chosen)
                : message("status." + (end.outcome() == null ? end.status().displayed(end.by()) : end.outcome()));
        return new Vote(
                titles.say(round.item().title()),
                question,
                round.open(),
                dateFormatter.moment(round.open() ? round.deadline() : end.at() == null ? round.openedAt() : end.at()),
                outcome,
                Stream.concat(sentences(round.explanation().sentences()).stream(), objections(round, read))
                        .toList(),
                round.roll().stream()
                        .map(it -> seat(round, it, read, sitting, byPhone.get(it.seat())))
                        .toList(),
                conditions,
                sentences(round.explanation().ruleDescription()),
                round.ruleVersion());
    }

    /** What depends on disputed votes, and every objection to a recorded vote. */
    private Stream<String> objections(Round round, boolean read) {
        return Stream.concat(
                sentences(Dispute.of(round).map(Dispute::sentence).stream().toList()).stream(),
                round.objections().stream()
                        .filter(it -> read)
                        .map(it -> message(
                                "council.objection.line",
                                name(it.person()),
                                round.seat(it.seat()).institution(),
                                dateFormatter.moment(it.at()),
                                it.grounds())));
    }

    private List<String> sentences(List<RuleMessage> reasons) {
        Locale language = LocaleContextHolder.getLocale();
        return reasons.stream().map(it -> it.in(messages, language)).toList();
    }

    /** For each seat that voted by phone, who recorded the vote and when. */
    private Map<UUID, String> byPhone(Round round) {
        return phoned.counted(round).stream()
                .collect(Collectors.toMap(
                        PhonedVote::seat,
                        it -> message("council.phone.by", name(it.writtenBy()), dateFormatter.moment(it.at()))));
    }

    private Seat seat(
            Round round, RollSeat seat, boolean read, Map<UUID, PersonView> sitting, @Nullable String byPhone) {
        PersonView holder = seat.holder() == null ? null : sitting.get(seat.holder());
        PersonView substitute = seat.votedBySubstitute() ? sitting.get(seat.substitute()) : null;
        Ballot ballot = read ? seat.counted() : null;
        RollSeat.Recusal recusal = seat.recusal();
        return new Seat(
                seat.institution(),
                holder == null ? null : holder.displayName(),
                substitute == null ? null : message("council.round.voted-by", substitute.displayName()),
                ballot == null ? message(silent(seat)) : voteLabel(round, ballot),
                recusal != null ? way(recusal) : ballot == null || byPhone != null ? byPhone : way(ballot),
                recusal != null && read
                        ? recusal.kind() == RecusalKind.CLAIMED ? null : recusal.grounds()
                        : ballot == null ? null : ballot.grounds(),
                ballot == null
                        ? List.of()
                        : ballot.conditions().stream()
                                .map(it -> message("proof.index.condition", it.text(), dateFormatter.day(it.due())))
                                .toList(),
                seat.claims().stream().map(this::claim).toList());
    }

    private Claim claim(RecusalClaim claim) {
        RecusalClaim.Ruling ruling = claim.ruling();
        return new Claim(
                message("council.claim.by", name(claim.claimedBy())),
                claim.grounds(),
                ruling == null
                        ? message("council.claim.pending")
                        : message(
                                "council.claim.ruled." + (ruling.upheld() ? "upheld" : "dismissed"), name(ruling.by())),
                ruling == null ? null : ruling.reasons());
    }

    private @Nullable String way(Ballot ballot) {
        return ballot.way() == Way.HAND
                ? message("council.round.by-hand")
                : ballot.way() == Way.SILENCE ? message("council.round.by-silence") : null;
    }

    private @Nullable String way(RollSeat.Recusal recusal) {
        return recusal.kind() == RecusalKind.DECLARED ? null : message("RecusalKind." + recusal.kind());
    }

    private String name(UUID person) {
        PersonView view = people.all(Set.of(person)).get(person);
        return view == null ? "" : view.displayName();
    }

    private String voteLabel(Round round, Ballot ballot) {
        return round.item().choice() == null
                ? message("Vote." + ballot.vote())
                : String.join("; ", round.item().choice().names(ballot.chosen()));
    }

    private static String silent(RollSeat seat) {
        return seat.recused() ? "status.RECUSED" : seat.voted() ? "council.round.has-voted" : "status.NOT_CAST";
    }

    private String message(String key, Object... said) {
        return String.valueOf(messages.getMessage(key, said, key, LocaleContextHolder.getLocale()));
    }
}
