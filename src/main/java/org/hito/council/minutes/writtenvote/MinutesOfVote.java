package org.hito.council.minutes.writtenvote;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Gives the page of a written vote a link to its minutes, or to the command that generates them. Templates use it as
 * {@code @minutesOfVote}.
 */
@Component("minutesOfVote")
public class MinutesOfVote {

    /** @param number of the minutes, or null if the user can have them generated */
    public record MinutesReference(@Nullable Integer number, String path) {}

    private final MinutesTable table;
    private final MinutesAccess access;
    private final RoundList rounds;
    private final WrittenVotes votes;
    private final Commands commands;

    MinutesOfVote(MinutesTable table, MinutesAccess access, RoundList rounds, WrittenVotes votes, Commands commands) {
        this.table = table;
        this.access = access;
        this.rounds = rounds;
        this.votes = votes;
        this.commands = commands;
    }

    /** Counts the body's written votes for which the user can have minutes generated. Returns 0 when a past date is shown. */
    public long countWithoutMinutes(UUID body) {
        if (AsOfTime.read() != null) {
            return 0;
        }
        return votes.waiting().stream()
                .filter(it -> it.item().body().equals(body))
                .count();
    }

    /** Returns null if the user may neither read nor request the minutes. */
    public @Nullable MinutesReference of(UUID id) {
        Optional<Minutes> written = table.ofRound(id);
        if (written.isPresent()) {
            return written.filter(access::sees)
                    .map(it -> new MinutesReference(it.number(), "/minutes/" + it.id()))
                    .orElse(null);
        }
        Round round = rounds.get(id);
        return commands.permits(DraftWrittenVoteMinutes.class, round)
                ? new MinutesReference(null, "/minutes#votes-title")
                : null;
    }
}
