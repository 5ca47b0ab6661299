package org.hito.council.round;

import java.util.Comparator;
import java.util.List;
import org.hito.council.rule.Outcome;

/** The reason of a ballot for readers who must not learn its author. */
public record AnonymousRemark(Remark.Side side, String text) {

    /** By side and then in alphabetical order. Empty until the round is decided. */
    public static List<AnonymousRemark> of(Round round) {
        Outcome outcome = round.end().outcome();
        return outcome == null
                ? List.of()
                : round.remarks("", "").stream()
                        .filter(it -> !it.grounds().isEmpty())
                        .map(it -> new AnonymousRemark(it.side(outcome), it.grounds()))
                        .distinct()
                        .sorted(Comparator.comparing(AnonymousRemark::side).thenComparing(AnonymousRemark::text))
                        .toList();
    }
}
