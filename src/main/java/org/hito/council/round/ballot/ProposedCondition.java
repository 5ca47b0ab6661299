package org.hito.council.round.ballot;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.round.Condition;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.platform.Sha256;

/**
 * A condition that a member has attached to a ballot in an open round.
 *
 * @param id for {@code adopt} in a ballot
 * @param by the institutions that ask for it; empty if the rule shows only the count
 */
public record ProposedCondition(String id, String text, LocalDate due, List<String> by) {

    private static final int ID_LENGTH = 12;

    /** Only those who may vote read them, and not while the count is hidden. They are sorted by text, because seat order would name their authors. */
    public static List<ProposedCondition> readBy(UUID person, Round round) {
        if (!round.open()
                || round.secrecy().countIsSealed()
                || !round.rights().seatPermission(person).isGranted()) {
            return List.of();
        }
        return round.proposedConditions().stream()
                .sorted(Comparator.comparing(Condition::text))
                .map(it -> new ProposedCondition(
                        id(it),
                        it.text(),
                        it.due(),
                        round.secrecy().ballotsAreShown() ? authors(round, it) : List.of()))
                .toList();
    }

    static String id(Condition condition) {
        return Sha256.hex(condition.plainText()).substring(0, ID_LENGTH);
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
