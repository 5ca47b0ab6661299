package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.HistoryEntry;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Completes, for display, older audit entries about a recusal (exclusion from a vote for a conflict of interest). They name
 * only the council seat, so its holder is looked up in that vote's list of voters.
 */
@Component
class RecusedHolderResolver {

    private static final String RECUSAL = "council.recusal-";
    private static final String HOLDER = "holder";

    private final RoundList rounds;

    RecusedHolderResolver(RoundList rounds) {
        this.rounds = rounds;
    }

    /** Maps each entry that lacks the holder to a copy with it. */
    Map<HistoryEntry, HistoryEntry> in(List<HistoryEntry> entries) {
        List<HistoryEntry> silent = entries.stream()
                .filter(it -> it.event().startsWith(RECUSAL)
                        && it.data() != null
                        && !it.data().containsKey(HOLDER))
                .toList();
        if (silent.isEmpty()) {
            return Map.of();
        }
        Map<UUID, Round> known =
                rounds
                        .all(silent.stream()
                                .flatMap(it -> id(it, "round").stream())
                                .distinct()
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(Round::id, Function.identity()));
        Map<HistoryEntry, HistoryEntry> held = new HashMap<>();
        silent.forEach(it -> id(it, "round")
                .map(known::get)
                .flatMap(round -> holder(round, it))
                .ifPresent(holder -> held.put(it, with(it, holder))));
        return held;
    }

    private static Optional<UUID> holder(Round round, HistoryEntry entry) {
        return id(entry, "seat")
                .flatMap(seat -> round.roll().stream()
                        .filter(it -> it.seat().equals(seat))
                        .findFirst()
                        .map(RollSeat::holder));
    }

    private static HistoryEntry with(HistoryEntry entry, UUID holder) {
        Map<String, @Nullable Object> data = new HashMap<>(entry.data() == null ? Map.of() : entry.data());
        data.put(HOLDER, holder.toString());
        return entry.with(data);
    }

    private static Optional<UUID> id(HistoryEntry entry, String key) {
        return Ids.find(
                String.valueOf(entry.data() == null ? null : entry.data().get(key)));
    }
}
