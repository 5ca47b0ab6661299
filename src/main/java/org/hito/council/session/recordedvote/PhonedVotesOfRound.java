package org.hito.council.session.recordedvote;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.recordedvote.PhonedVotes.PhonedVote;
import org.hito.council.rule.Vote;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Lists the phone votes of a round as the current user may see them. */
@Component
public class PhonedVotesOfRound {

    /**
     * @param name of the member
     * @param vote shown to the member and the person who recorded it; null for everyone else
     * @param steps the steps that a vote to return names, for the same readers
     * @param reachableByMail whether the member can be mailed, for the person who recorded it while the round is open
     * @param told how the member was told of it, or null
     * @param blocksClosing it would count and its member has not been told, so only the deadline closes the round
     * @param replacedByBallot the seat has cast a ballot since, so it does not count
     * @param replacesEarlier it replaced an earlier phone vote of the member
     * @param may "object" if the user may object, and "told" if the user may confirm having told the member
     */
    @Schema(name = "Phoned")
    public record PhonedVoteView(
            UUID seat,
            String name,
            @Nullable Vote vote,
            @Nullable String grounds,
            List<String> steps,
            String writtenBy,
            Instant at,
            boolean objected,
            @Nullable Boolean reachableByMail,
            PhonedVotes.@Nullable Told told,
            boolean blocksClosing,
            boolean replacedByBallot,
            boolean replacesEarlier,
            List<String> may) {}

    private final PhonedVotes votes;
    private final RoundAccess access;
    private final RoundContextLoader contextLoader;
    private final People people;
    private final Commands commands;
    private final RecordedVoteNotices notices;

    PhonedVotesOfRound(
            PhonedVotes votes,
            RoundAccess access,
            RoundContextLoader contextLoader,
            People people,
            Commands commands,
            RecordedVoteNotices notices) {
        this.votes = votes;
        this.access = access;
        this.contextLoader = contextLoader;
        this.people = people;
        this.commands = commands;
        this.notices = notices;
    }

    /** Returns the phone votes while the round is open; afterwards they are ballots or void. */
    public List<PhonedVoteView> of(UUID id) {
        Round round = access.visible(id);
        return round.open()
                ? views(
                        round,
                        votes.of(id).stream()
                                .filter(vote -> round.roll().stream()
                                        .anyMatch(it -> it.seat().equals(vote.seat()) && it.admits(vote.person())))
                                .toList())
                : List.of();
    }

    /** Returns the phone votes that became ballots when the round closed. */
    public List<PhonedVoteView> counted(UUID id) {
        Round round = access.visible(id);
        return views(round, votes.counted(round));
    }

    private List<PhonedVoteView> views(Round round, List<PhonedVote> all) {
        if (all.isEmpty()) {
            return List.of();
        }
        RoundPermissions reader = contextLoader.of(round);
        Map<UUID, PersonView> names = people.all(all.stream()
                .flatMap(it -> Stream.of(it.person(), it.writtenBy()))
                .collect(Collectors.toSet()));
        Supplier<Set<UUID>> unreachable = SingletonSupplier.of(
                () -> notices.unreachable(all.stream().map(PhonedVote::person).toList()));
        return all.stream()
                .map(it -> view(it, round, reader, names, unreachable))
                .toList();
    }

    private PhonedVoteView view(
            PhonedVote vote,
            Round round,
            RoundPermissions reader,
            Map<UUID, PersonView> names,
            Supplier<Set<UUID>> unreachable) {
        boolean mine = vote.person().equals(reader.person());
        boolean disclosed = mine || vote.writtenBy().equals(reader.person());
        RollSeat seat = round.seat(vote.seat());
        boolean untold = round.open() && vote.told() == null && vote.objection() == null && seat.awaits(vote.person());
        RoundContext context = new RoundContext(round, reader);
        List<String> may = new ArrayList<>();
        if (mine && round.open() && commands.permits(ObjectToVote.class, context)) {
            may.add("object");
        }
        if (untold && vote.writtenBy().equals(reader.person()) && commands.permits(RecordPhonedVote.class, context)) {
            may.add("told");
        }
        return new PhonedVoteView(
                vote.seat(),
                name(vote.person(), names),
                disclosed ? vote.vote() : null,
                disclosed ? vote.grounds() : null,
                disclosed ? vote.steps() : List.of(),
                name(vote.writtenBy(), names),
                vote.at(),
                vote.objection() != null,
                round.open() && vote.writtenBy().equals(reader.person())
                        ? !unreachable.get().contains(vote.person())
                        : null,
                vote.told(),
                untold,
                round.open() && seat.voted(),
                vote.replacesEarlier(),
                may);
    }

    private static String name(UUID person, Map<UUID, PersonView> names) {
        return Optional.ofNullable(names.get(person))
                .map(PersonView::displayName)
                .orElse("");
    }
}
