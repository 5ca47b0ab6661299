package org.hito.request;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.DecidedConditions;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.session.recall.WithdrawUndecidedMatters;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.document.FileNamingTexts;
import org.hito.initiative.document.ReadGrant;
import org.springframework.stereotype.Component;

/** Loads the council's votes on a {@link Request}, and decides who may read the documents submitted for them. */
@Component
class RequestVotes implements ReadGrant, FileNamingTexts {

    /** A document, and the latest round of the vote on it. */
    record Vote(RequestDocument paper, Round round) {}

    private final RequestDocuments documents;
    private final RoundList rounds;
    private final RoundAccess access;
    private final InitiativeAccess initiatives;
    private final WithdrawUndecidedMatters withdrawal;
    private final DecidedConditions decidedConditions;

    RequestVotes(
            InitiativeAccess initiatives,
            RequestDocuments documents,
            RoundList rounds,
            RoundAccess access,
            WithdrawUndecidedMatters withdrawal,
            DecidedConditions decidedConditions) {
        this.documents = documents;
        this.rounds = rounds;
        this.access = access;
        this.initiatives = initiatives;
        this.withdrawal = withdrawal;
        this.decidedConditions = decidedConditions;
    }

    /** Oldest first. Callers check who may read them. */
    List<Vote> of(UUID request) {
        return documents.of(request).stream().map(this::vote).toList();
    }

    /** Those that the current user sees and is not recused from. */
    List<Vote> readable(UUID request) {
        return of(request).stream().filter(this::isReadable).toList();
    }

    /** The requests of other initiatives than these on which the current user can read a vote. */
    List<UUID> readableOutside(Collection<UUID> initiatives) {
        Map<UUID, UUID> requests = documents.requestsByItem(initiatives);
        Set<UUID> visible = new HashSet<>(rounds.visibleAmong(requests.keySet()));
        visible.removeAll(access.recusedFrom(visible));
        return visible.stream().map(requests::get).toList();
    }

    /** The decisions that the current user may read, by request and oldest first. */
    Map<UUID, List<CouncilAnswer>> readableAnswers(Collection<UUID> requests) {
        List<RequestDocuments.DecidedVote> decided = requests.isEmpty() ? List.of() : documents.decided(requests);
        if (decided.isEmpty()) {
            return Map.of();
        }
        Set<UUID> readable = new HashSet<>(rounds.visibleAmong(
                decided.stream().map(RequestDocuments.DecidedVote::item).toList()));
        readable.removeAll(access.recusedFrom(readable));
        Map<UUID, Round> byId = rounds
                .all(decided.stream()
                        .filter(it -> readable.contains(it.item()))
                        .map(RequestDocuments.DecidedVote::round)
                        .toList())
                .stream()
                .collect(Collectors.toMap(Round::id, it -> it));
        Function<Round, List<DecidedCondition>> conditions = decidedConditions.load(byId.values());
        return decided.stream()
                .collect(Collectors.groupingBy(
                        RequestDocuments.DecidedVote::request,
                        Collectors.flatMapping(
                                it -> Optional.ofNullable(byId.get(it.round()))
                                        .flatMap(round -> CouncilAnswer.of(round, conditions.apply(round)))
                                        .stream(),
                                Collectors.toList())));
    }

    Optional<CouncilAnswer> answer(Round round) {
        return CouncilAnswer.of(round, decidedConditions.of(round));
    }

    boolean isReadable(Vote vote) {
        return access.sees(vote.round()) && access.mayReadDocuments(vote.paper().item());
    }

    @Override
    public boolean mayRead(DocumentView document) {
        return documents.with(document).stream().map(this::vote).anyMatch(this::isReadable);
    }

    @Override
    public Stream<UUID> otherInitiatives() {
        Map<UUID, UUID> unseen = documents.unseenInitiatives(initiatives);
        return unseen.isEmpty()
                ? Stream.empty()
                : rounds.visibleAmong(unseen.keySet()).stream().map(unseen::get);
    }

    @Override
    public Stream<String> namingTexts() {
        return Stream.of(
                "SELECT p.content FROM request_paper p JOIN request r ON r.id = p.request WHERE r.initiative = :owner");
    }

    boolean hasDecided(Request request) {
        return of(request.id()).stream().anyMatch(it -> it.round().end().outcome() != null);
    }

    /** Whether the council has adjourned a vote, or is taking it in a session. */
    boolean isHeld(Request request) {
        return of(request.id()).stream()
                .map(Vote::round)
                .anyMatch(it -> it.held() || (it.open() && it.call().inSession()));
    }

    /** Ends the undecided votes without a decision. Ballots that were cast stay on record. */
    void withdraw(Request request, String grounds) {
        documents.of(request.id()).forEach(it -> withdrawal.atAnyPoint(it.item(), grounds));
    }

    private Vote vote(RequestDocument requestDocument) {
        return new Vote(requestDocument, rounds.last(requestDocument.item()).orElseThrow());
    }
}
