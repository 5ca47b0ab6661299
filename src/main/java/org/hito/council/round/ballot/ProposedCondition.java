package org.hito.council.round.ballot;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.council.round.Condition;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.rule.BallotsShown;

/**
 * A condition that a member has attached to a ballot, and that others can adopt.
 *
 * @param id for {@code adopt} in a ballot. It changes with the text and the date
 * @param by the institutions that ask for it; empty if the rule shows only the count
 * @param earlier it comes from the written vote that a session interrupted, and applies only if somebody adopts it
 */
public record ProposedCondition(String id, String text, LocalDate due, List<String> by, boolean earlier) {

    private static final int ID_LENGTH = 12;

    /** They are sorted by text, because seat order would name their authors. */
    static Stream<ProposedCondition> in(Round round) {
        return round.proposedConditions().stream()
                .sorted(Comparator.comparing(Condition::text))
                .map(it -> new ProposedCondition(
                        DigestUtils.sha256Hex(it.plainText() + "\n" + it.due()).substring(0, ID_LENGTH),
                        it.text(),
                        it.due(),
                        round.rule().ballotsShown() == BallotsShown.AT_ONCE ? authors(round, it) : List.of(),
                        !round.open()));
    }

    Condition condition() {
        return new Condition(text, due);
    }

    private static List<String> authors(Round round, Condition condition) {
        return round.roll().stream()
                .filter(seat -> Stream.ofNullable(seat.counted())
                        .flatMap(it -> it.conditions().stream())
                        .anyMatch(it -> it.plainText().equals(condition.plainText())))
                .map(RollSeat::institution)
                .toList();
    }
}
