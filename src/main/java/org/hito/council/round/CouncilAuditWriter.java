package org.hito.council.round;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.item.LapseConsequence;
import org.hito.council.item.SubmittedDocuments;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Dependence;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.RuleFields;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.Tally;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Writes the audit entries about council votes: submitted matters, voting rounds and ballots. They go to the audit log
 * of the initiative concerned or, if there is none, to that of the council.
 */
@Component
public class CouncilAuditWriter {

    /** The events of open ballots on a yes-or-no matter. */
    public static final Set<String> CAST = Set.of(
            CouncilAuditEvents.BALLOT_CAST,
            CouncilAuditEvents.BALLOT_CHANGED,
            CouncilAuditEvents.BALLOT_CAST_FOR,
            CouncilAuditEvents.BALLOT_CHANGED_FOR,
            CouncilAuditEvents.BALLOT_BY_HAND,
            CouncilAuditEvents.BALLOT_BY_SILENCE,
            CouncilAuditEvents.BALLOT_BY_PHONE);

    /** The events of open ballots on a choice. */
    public static final Set<String> CHOSEN = Set.of(
            CouncilAuditEvents.CHOICE_CAST, CouncilAuditEvents.CHOICE_CHANGED, CouncilAuditEvents.CHOICE_BY_HAND);

    private final AuditLog auditLog;
    private final People people;
    private final Initiatives initiatives;

    CouncilAuditWriter(AuditLog auditLog, People people, Initiatives initiatives) {
        this.auditLog = auditLog;
        this.people = people;
        this.initiatives = initiatives;
    }

    /** @param onlyInSession whether it may be decided only in a session */
    public void submitted(Item item, boolean onlyInSession) {
        Map<String, String> evidence = new LinkedHashMap<>();
        item.papers().forEach(itemDocument -> evidence.put(itemDocument.name(), itemDocument.sha256()));
        AuditEntry entry = of(item, CouncilAuditEvents.ITEM_SUBMITTED)
                .with("item", item.id().toString())
                .with("body", item.body().toString())
                .with("title", item.title())
                .with("papers", SubmittedDocuments.of(item.papers()))
                .with("itemKind", item.kind().name())
                .with("matterType", item.type().name())
                .with("matterSubject", item.subject().toString())
                .with("phase", text(item.phase()))
                .with("aboutProject", text(item.project()))
                .with("choice", item.choice())
                .with("onlyInSession", onlyInSession)
                .with("submission", item.submission())
                .with("parties", item.parties())
                .with("supersedes", text(item.supersedes()))
                .with("submitter", item.submitter().toString())
                .with("submittedAt", item.submittedAt().toString())
                .evidence(evidence);
        auditLog.record(item.secret() ? entry.with("secret", true) : entry);
    }

    public void madeSecret(Item item, boolean secret) {
        auditLog.record(of(item, secret ? CouncilAuditEvents.SECRET_VOTE_ASKED : CouncilAuditEvents.OPEN_VOTE_ASKED)
                .with("item", item.id().toString())
                .with("title", item.title()));
    }

    public void opened(Round round) {
        AuditEntry entry = of(round, CouncilAuditEvents.ROUND_OPENED)
                .with(
                        "roll",
                        round.roll().stream().map(CouncilAuditWriter::seat).toList())
                .with(
                        "sectors",
                        round.roll().stream()
                                .sorted(Comparator.comparing(it -> it.seat().toString()))
                                .map(it -> it.sector().name())
                                .toList())
                .with("rule", RuleFields.of(round.rule()))
                .with("ruleVersion", round.ruleVersion())
                .with("secondCall", round.isSecondCall())
                .with("inSession", round.call().inSession())
                .with("textHash", DigestUtils.sha256Hex(round.text()))
                .with("openedAt", round.openedAt().toString())
                .with("deadline", round.deadline().toString())
                .with("possible", sentences(round.explanation().sentences()));
        auditLog.record(round.secret() ? entry.with("secret", true) : entry);
    }

    /** Records that the seat has voted, but not how. */
    public void castInSecret(Round round, RollSeat seat, Instant at) {
        auditLog.record(seat(round, seat, CouncilAuditEvents.SECRET_BALLOT_CAST)
                .with("person", text(seat.voter()))
                .with("voter", name(seat.voter()))
                .with("castAt", at.toString())
                .with("possible", sentences(round.explanation().sentences())));
    }

    /** Records that the key of a secret vote is lost or that its encrypted ballots were altered. */
    public void unreadable(Round round) {
        auditLog.record(of(round, CouncilAuditEvents.SECRET_VOTES_UNREADABLE));
    }

    public void cast(Round round, Round.Cast cast, Ballot ballot) {
        RollSeat seat = cast.seat();
        Choice choice = round.item().choice();
        if (choice != null) {
            chosen(
                    round,
                    choice,
                    seat,
                    ballot,
                    cast.before() == null ? CouncilAuditEvents.CHOICE_CAST : CouncilAuditEvents.CHOICE_CHANGED);
            return;
        }
        AuditEntry entry = of(round, event(cast))
                .with("seat", seat.seat().toString())
                .with("institution", seat.institution())
                .with("vote", ballot.vote().name())
                .with("grounds", ballot.grounds())
                .with("conditions", conditions(ballot.conditions()));
        entry = withVoter(entry, ballot);
        entry = seat.votedBySubstitute() ? entry.with("for", text(seat.holder())) : entry;
        auditLog.record(withStepsAndChange(entry, cast.before(), ballot)
                .with("possible", sentences(round.explanation().sentences())));
    }

    /** Steps are logged only if the ballot names some, or as null if it no longer does. */
    private static AuditEntry withStepsAndChange(AuditEntry entry, @Nullable Ballot before, Ballot ballot) {
        AuditEntry extended =
                before == null ? entry : entry.with("before", ballot(before)).with("after", ballot(ballot));
        if (!ballot.steps().isEmpty()) {
            return extended.with("steps", ballot.steps());
        }
        return before == null || before.steps().isEmpty() ? extended : extended.with("steps", null);
    }

    private void chosen(Round round, Choice choice, RollSeat seat, Ballot ballot, String event) {
        auditLog.record(withVoter(seat(round, seat, event), ballot)
                .with("person", ballot.person().toString())
                .with("marked", ballot.chosen())
                .with("chosen", choice.named(ballot.chosen()))
                .with("possible", sentences(round.explanation().sentences())));
    }

    /** Adds who cast the ballot and when, and the time of any change. */
    private AuditEntry withVoter(AuditEntry entry, Ballot ballot) {
        return entry.with("castBy", ballot.person().toString())
                .with("voter", name(ballot.person()))
                .with("castAt", ballot.castAt().toString())
                .with("changedAt", text(ballot.changedAt()));
    }

    /** The name is logged because a proof contains no other data about people. */
    private @Nullable String name(@Nullable UUID person) {
        return person == null
                ? null
                : people.find(person).map(PersonView::displayName).orElse(null);
    }

    private static String event(Round.Cast cast) {
        if (cast.seat().votedBySubstitute()) {
            return cast.before() == null ? CouncilAuditEvents.BALLOT_CAST_FOR : CouncilAuditEvents.BALLOT_CHANGED_FOR;
        }
        return cast.before() == null ? CouncilAuditEvents.BALLOT_CAST : CouncilAuditEvents.BALLOT_CHANGED;
    }

    public void recused(Round round, RollSeat seat, RollSeat.Recusal recusal) {
        boolean directs = recusal.kind() == RecusalKind.OWN_ITEM;
        AuditEntry entry = directs
                ? withHolder(round, seat, CouncilAuditEvents.RECUSAL_OF_DIRECTOR)
                : seat(round, seat, CouncilAuditEvents.RECUSAL_DECLARED);
        auditLog.record(withdrawn(round, seat, entry).with("grounds", recusal.grounds()));
    }

    public void conflictDeclared(
            Item item,
            int afterRound,
            UUID holder,
            @Nullable UUID substitute,
            String institution,
            String grounds,
            Instant at) {
        auditLog.record(of(item, CouncilAuditEvents.CONFLICT_DECLARED)
                .with("item", item.id().toString())
                .with("title", item.title())
                .with("number", afterRound)
                .with("holder", holder.toString())
                .with("substitute", text(substitute))
                .with("institution", institution)
                .with("grounds", grounds)
                .with("recusedAt", at.toString()));
    }

    public void rollChanged(Round round, RollSeat seat) {
        auditLog.record(withHolder(round, seat, CouncilAuditEvents.ROLL_CHANGED)
                .with("substitute", text(seat.substitute()))
                .with("vacated", seat.vacated()));
    }

    public void candidatesWithdrawn(Round round, List<Integer> options) {
        auditLog.record(of(round, CouncilAuditEvents.CANDIDATE_WITHDRAWN)
                .with(
                        "withdrawnCandidates",
                        Objects.requireNonNull(round.item().choice()).named(options))
                .with("withdrawnOptions", round.withdrawnOptions()));
    }

    public void reminded(Round round) {
        auditLog.record(of(round, CouncilAuditEvents.VOTERS_REMINDED));
    }

    public void attended(Round round) {
        auditLog.record(of(round, CouncilAuditEvents.ATTENDANCE_NOTED)
                .with(
                        "attending",
                        round.roll().stream()
                                .filter(RollSeat::attending)
                                .map(RollSeat::institution)
                                .toList())
                .with("possible", sentences(round.explanation().sentences())));
    }

    /** Records a vote by phone, or its member's objection to how it was recorded. */
    public void phone(Round round, RollSeat seat, String event, @Nullable String grounds) {
        auditLog.record(seat(round, seat, event).with("objection", grounds));
    }

    /** The red flags read these values. They are logged only where there is something to flag. */
    private static AuditEntry withRecordedVotes(AuditEntry entry, Round round) {
        AuditEntry flagged = round.dependenceOn(it -> it.votedBy(Ballot.Way.PHONE)) == Dependence.NONE
                ? entry
                : entry.with("onlyByPhoneVotes", true)
                        .with(
                                "phoneVotes",
                                round.roll().stream()
                                        .filter(it -> it.votedBy(Ballot.Way.PHONE))
                                        .count());
        Dispute dispute = round.dispute();
        return dispute == null
                ? flagged
                : flagged.with("disputedVotes", dispute.votes())
                        .with("dependence", dispute.dependence().name());
    }

    public void objectedLate(Round round, RollSeat seat, Objection objection, Dispute dispute) {
        auditLog.record(seat(round, seat, CouncilAuditEvents.VOTE_OBJECTED_LATE)
                .with("objection", objection.grounds())
                .with("objectedAt", objection.at().toString())
                .with("dependence", dispute.dependence().name()));
    }

    public void claimed(Round round, RollSeat seat, RecusalClaim claim) {
        auditLog.record(withHolder(round, seat, CouncilAuditEvents.RECUSAL_CLAIMED)
                .with("claim", claim.id().toString())
                .with("grounds", claim.grounds()));
    }

    public void ruled(Round round, RollSeat seat, RecusalClaim claim, RecusalClaim.Ruling ruling) {
        AuditEntry entry = withHolder(
                        round,
                        seat,
                        ruling.upheld() ? CouncilAuditEvents.RECUSAL_UPHELD : CouncilAuditEvents.RECUSAL_DISMISSED)
                .with("claim", claim.id().toString())
                .with("reasons", ruling.reasons());
        auditLog.record(ruling.upheld() ? withdrawn(round, seat, entry) : entry);
    }

    private static AuditEntry seat(Round round, RollSeat seat, String event) {
        return of(round, event).with("seat", seat.seat().toString()).with("institution", seat.institution());
    }

    /** For an action by another person: adds the seat's holder, so that the entry can be found by them. */
    private static AuditEntry withHolder(Round round, RollSeat seat, String event) {
        return seat(round, seat, event).with("holder", text(seat.holder()));
    }

    private static AuditEntry withdrawn(Round round, RollSeat seat, AuditEntry entry) {
        RollSeat.Recusal recusal = seat.recusal();
        AuditEntry extendedEntry = entry.with(
                        "possible", sentences(round.explanation().sentences()))
                .with("recusedAt", recusal == null ? null : text(recusal.at()));
        return seat.ballot() == null ? extendedEntry : extendedEntry.with("withdrawn", ballot(seat.ballot()));
    }

    public void ended(Round round, Tally tally) {
        Round.End end = round.end();
        Outcome outcome = end.outcome();
        AuditEntry entry = of(round, ended(round))
                .with("outcome", outcome == null ? null : outcome.name())
                .with("endedBy", end.by() == null ? null : end.by().name())
                .with("grounds", end.grounds())
                .with("tally", counts(tally))
                .with("counted", interpretation(round.tally()))
                .with("closedAt", text(end.at()))
                .with("seatSubstitutes", substitutes(round))
                .with("possible", sentences(round.explanation().sentences()));
        ChoiceCount choice = round.choice();
        entry = choice == null ? entry : entry.with("chosen", choice.chosen());
        entry = round.secretSteps().isEmpty() ? entry : entry.with("secretSteps", round.secretSteps());
        entry = withRecordedVotes(entry, round);
        List<BallotContent> secret = round.secretVotes();
        auditLog.record(
                secret == null
                        ? entry
                        : entry.with("secretVotes", secret).with("secretGrounds", round.secretGrounds()));
        for (Condition condition : round.conditions()) {
            auditLog.record(of(round, CouncilAuditEvents.CONDITION_SET)
                    .with("text", condition.text())
                    .with("due", condition.due().toString())
                    .with("setAt", text(end.at()))
                    .with("owner", owner(round.item()).toString())
                    .with(
                            "consequence",
                            LapseConsequence.of(round.item().kind()).name()));
        }
    }

    /** Returns the seats that still had a substitute at the end, each with that substitute. */
    private static List<String> substitutes(Round round) {
        return round.roll().stream()
                .filter(it -> it.substitute() != null)
                .map(it -> it.seat() + " " + it.substitute())
                .sorted()
                .toList();
    }

    /** Returns the owner of the conditions attached to an approval. */
    private UUID owner(Item item) {
        UUID initiative = item.initiative();
        return initiative == null
                ? item.submitter()
                : initiatives.get(initiative).directing();
    }

    private static String ended(Round round) {
        return switch (round.end().status()) {
            case CLOSED -> CouncilAuditEvents.ROUND_CLOSED;
            case HELD -> CouncilAuditEvents.ROUND_WITHOUT_QUORUM;
            default -> CouncilAuditEvents.ROUND_LAPSED;
        };
    }

    /** Records a ballot by show of hands, which another person entered. */
    public void castByHand(Round round, Round.Cast cast, Ballot ballot) {
        Choice choice = round.item().choice();
        if (choice == null) {
            recordOralBallot(round, cast, ballot, CouncilAuditEvents.BALLOT_BY_HAND);
        } else {
            chosen(round, choice, cast.seat(), ballot, CouncilAuditEvents.CHOICE_BY_HAND);
        }
    }

    /** Records a vote by phone, which a secretary entered and which counts when the round closes. */
    public void phoned(Round round, Round.Cast cast, Ballot ballot) {
        recordOralBallot(round, cast, ballot, CouncilAuditEvents.BALLOT_BY_PHONE);
    }

    private void recordOralBallot(Round round, Round.Cast cast, Ballot ballot, String event) {
        RollSeat seat = cast.seat();
        AuditEntry entry = withVoter(seat(round, seat, event), ballot)
                .with("person", ballot.person().toString())
                .with("vote", ballot.vote().name())
                .with("grounds", ballot.grounds())
                .with("conditions", conditions(ballot.conditions()));
        auditLog.record(withStepsAndChange(entry, cast.before(), ballot)
                .with("possible", sentences(round.explanation().sentences())));
    }

    public void consentAsked(Round round, Instant until) {
        auditLog.record(of(round, CouncilAuditEvents.CONSENT_ASKED).with("until", until.toString()));
    }

    public void consentRefused(Round round, RollSeat seat) {
        auditLog.record(seat(round, seat, CouncilAuditEvents.CONSENT_REFUSED));
    }

    /** Records that a present seat did not object in time. */
    public void castByConsent(Round round, RollSeat seat, Ballot ballot) {
        auditLog.record(withVoter(seat(round, seat, CouncilAuditEvents.BALLOT_BY_SILENCE), ballot)
                .with("person", ballot.person().toString())
                .with("vote", ballot.vote().name())
                .with("grounds", null)
                .with("conditions", List.of()));
    }

    /** @param session that will take the matter up, or null if the body is called again without one */
    public void adjourned(Round round, @Nullable UUID session) {
        Round.End end = round.end();
        auditLog.record(of(round, CouncilAuditEvents.ROUND_ADJOURNED)
                .with("grounds", end.grounds())
                .with("endedBy", end.by() == null ? null : end.by().name())
                .with("closedAt", text(end.at()))
                .with("until", end.until() == null ? null : end.until().toString())
                .with("session", text(session)));
    }

    /** Records the ballots carried over when a written vote resumes after being postponed to a session. */
    public void ballotsCarriedOver(Round round, Round before, List<UUID> seats) {
        auditLog.record(of(round, CouncilAuditEvents.BALLOTS_KEPT)
                .with("ballots", seats.size())
                .with("from", before.id().toString())
                .with("seats", seats.stream().map(UUID::toString).sorted().toList())
                .with("possible", sentences(round.explanation().sentences())));
    }

    public void resumed(Round round, @Nullable String grounds) {
        auditLog.record(of(round, CouncilAuditEvents.ROUND_RESUMED)
                .with("grounds", grounds)
                .with("resumedAt", text(round.end().resumedAt())));
    }

    public void calledAgain(Round round, String situation, String grounds) {
        auditLog.record(of(round, CouncilAuditEvents.ROUND_CALLED_AGAIN)
                .with("situation", situation)
                .with("grounds", grounds));
    }

    public void reopened(Round round, UUID again, String grounds) {
        auditLog.record(of(round, CouncilAuditEvents.DECISION_REOPENED)
                .with("item", again.toString())
                .with("supersedes", round.item().id().toString())
                .with("grounds", grounds));
    }

    public void withdrawn(Round round) {
        auditLog.record(of(round, CouncilAuditEvents.ROUND_WITHDRAWN)
                .with("closedAt", text(round.end().at()))
                .with("tally", counts(round.tally())));
    }

    /** Records that the submitter withdrew the matter because it contained an error. */
    public void recalled(Round round) {
        auditLog.record(of(round, CouncilAuditEvents.QUESTION_TAKEN_BACK)
                .with("grounds", round.end().grounds())
                .with("closedAt", text(round.end().at()))
                .with("tally", counts(round.tally())));
    }

    /** Records a deadline that the chair set within the limits of the rule. */
    public void deadlineSet(Round round, Instant deadline, @Nullable String grounds) {
        auditLog.record(of(round, CouncilAuditEvents.DEADLINE_SET)
                .with("grounds", grounds)
                .changed("deadline", round.deadline().toString(), deadline.toString()));
    }

    public void deadlineMoved(Round round, Instant deadline) {
        auditLog.record(of(round, CouncilAuditEvents.DEADLINE_MOVED)
                .changed("deadline", round.deadline().toString(), deadline.toString()));
    }

    private static AuditEntry of(Round round, String event) {
        return of(round.item(), event)
                .with("round", round.id().toString())
                .with("number", round.number())
                .with("title", round.item().title());
    }

    private static AuditEntry of(Item item, String event) {
        UUID initiative = item.initiative();
        return AuditEntry.of(AuditStream.initiativeOrBody(initiative, item.body()), event);
    }

    private static Map<String, @Nullable Object> seat(RollSeat seat) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("seat", seat.seat().toString());
        values.put("position", seat.position().name());
        values.put("institution", seat.institution());
        values.put("holder", text(seat.holder()));
        values.put("substitute", text(seat.substitute()));
        values.put("interested", seat.interested());
        values.put(
                "recusal", seat.recusal() == null ? null : seat.recusal().kind().name());
        return values;
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : value.toString();
    }

    private static Map<String, @Nullable Object> ballot(Ballot ballot) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("vote", ballot.vote().name());
        values.put("grounds", ballot.grounds());
        values.put("conditions", conditions(ballot.conditions()));
        if (!ballot.steps().isEmpty()) {
            values.put("steps", ballot.steps());
        }
        return values;
    }

    /** Stores the page's sentences as message keys and arguments, so that they can be read in either language. */
    private static List<Map<String, Object>> sentences(List<RuleMessage> reasons) {
        return reasons.stream()
                .map(ruleMessage ->
                        Map.<String, Object>of("key", ruleMessage.key(), "arguments", ruleMessage.arguments()))
                .toList();
    }

    private static List<Map<String, Object>> conditions(List<Condition> conditions) {
        return conditions.stream()
                .map(condition -> Map.<String, Object>of(
                        "text", condition.text(), "due", condition.due().toString()))
                .toList();
    }

    /** Returns the fields that say how a count was interpreted. */
    private static Map<String, @Nullable Object> interpretation(Tally tally) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("present", tally.present());
        values.put("valid", tally.valid());
        values.put("byPresence", tally.byPresence());
        values.put("quorum", tally.quorum());
        values.put("quorumPossible", tally.quorumPossible());
        values.put("outcome", tally.outcome() == null ? null : tally.outcome().name());
        values.put("settled", tally.settled());
        values.put("prospects", tally.prospects());
        values.put("reasons", tally.reasons());
        return values;
    }

    private static Map<String, @Nullable Object> counts(Tally tally) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("seats", tally.seats());
        values.put("cast", tally.cast());
        values.put("quorumNeeded", tally.quorumNeeded());
        tally.votes().forEach((vote, count) -> values.put(vote.name(), count));
        return values;
    }
}
