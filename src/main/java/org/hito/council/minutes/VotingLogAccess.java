package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.round.RoundAccess;
import org.hito.platform.past.AsOfReader;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Filters the voting log, which is the annex of the minutes, for the current user. Where the user has a conflict of
 * interest in an agenda item, it hides the proposal's text and the voters' reasons.
 */
@Component
public class VotingLogAccess {

    /** The items of the voting log, in its order. */
    private static final String ITEMS =
            """
            SELECT item FROM (
              SELECT item, last, coalesce(place, number) AS place, number FROM council_session_point
              WHERE session = :session::uuid AND round IS NOT NULL
              UNION ALL SELECT item, false, 1, 1 FROM council_round WHERE id = :round::uuid) voted
            ORDER BY last, place, number
            """;

    /** Seat, voter and vote. The reasons follow them. */
    private static final int OPEN_COLUMNS = 3;

    private final JdbcClient jdbc;
    private final RoundAccess rounds;
    private final AsOfReader asOfReader;
    private final MessageSource texts;

    VotingLogAccess(JdbcClient jdbc, RoundAccess rounds, AsOfReader asOfReader, MessageSource texts) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.asOfReader = asOfReader;
        this.texts = texts;
    }

    /** The minutes themselves stay whole. */
    public MinutesText text(Minutes minutes, String language) {
        MinutesText text = minutes.in(language);
        Set<Integer> closed = closedVotes(minutes);
        if (closed.isEmpty()) {
            return text;
        }
        String note = texts.getMessage("council.minutes.annex.recused", null, Locale.forLanguageTag(language));
        List<Part> annex = new ArrayList<>();
        int vote = -1;
        for (Part part : text.annex()) {
            boolean heading = part.level() == 2;
            vote += heading ? 1 : 0;
            MinutesText.Table table = part.table();
            if (!closed.contains(vote)) {
                annex.add(part);
            } else if (heading) {
                annex.add(new Part(2, part.heading(), part.facts(), List.of(note), null));
            } else if (table != null) {
                annex.add(new Part(part.level(), part.heading(), part.facts(), List.of(), withoutReasons(table)));
            }
        }
        return new MinutesText(text.title(), text.body(), text.parts(), annex);
    }

    boolean isWhole(Minutes minutes) {
        return closedVotes(minutes).isEmpty();
    }

    /** Positions in the voting log, from 0. Each vote begins with a heading of level 2. */
    private Set<Integer> closedVotes(Minutes minutes) {
        if (minutes.spanish().annex().isEmpty()) {
            return Set.of();
        }
        return asOfReader.now(() -> {
            List<UUID> items = jdbc.sql(ITEMS)
                    .param("session", minutes.session())
                    .param("round", minutes.round())
                    .query(UUID.class)
                    .list();
            Set<UUID> recused = rounds.recusedFrom(items);
            return IntStream.range(0, items.size())
                    .filter(it -> recused.contains(items.get(it)))
                    .boxed()
                    .collect(Collectors.toSet());
        });
    }

    private static MinutesText.Table withoutReasons(MinutesText.Table table) {
        UnaryOperator<List<String>> open =
                row -> row.stream().limit(OPEN_COLUMNS).toList();
        return new MinutesText.Table(
                open.apply(table.columns()), table.rows().stream().map(open).toList());
    }
}
