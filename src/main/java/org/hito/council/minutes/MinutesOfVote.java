package org.hito.council.minutes;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Where the minutes of a vote in writing are, or can be had; for its page as {@code @minutesOfVote}. */
@Component("minutesOfVote")
public class MinutesOfVote {

    /** @param number of the minutes, or null where the reader can have them written */
    public record Told(@Nullable Integer number, String path) {}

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

    /** How many votes in writing of that body the reader can have minutes written of; none on an earlier day, where nobody writes. */
    public long untold(UUID body) {
        if (PastMoment.read() != null) {
            return 0;
        }
        return votes.waiting().stream()
                .filter(it -> it.item().body().equals(body))
                .count();
    }

    /** Null for whoever neither reads them nor could ask for them. */
    public @Nullable Told of(UUID id) {
        Optional<Minutes> written = table.ofRound(id);
        if (written.isPresent()) {
            return written.filter(access::sees)
                    .map(it -> new Told(it.number(), "/minutes/" + it.id()))
                    .orElse(null);
        }
        Round round = rounds.get(id);
        return commands.permits(TellWrittenVote.class, round) ? new Told(null, "/minutes#votes-title") : null;
    }
}
