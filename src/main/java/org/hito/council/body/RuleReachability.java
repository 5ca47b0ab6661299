package org.hito.council.body;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.HeadCount;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.VoteRequirement;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a council has enough seats for the fixed numbers in its voting rule, such as a quorum of five. A rule
 * that needs more members than there are seats is rejected, unless the council has no seats yet. Later vacancies cannot
 * be rejected, so a warning is shown instead. Proportional thresholds are always reachable.
 */
public final class RuleReachability {

    private record Requirement(String what, int heads) {}

    private RuleReachability() {}

    static void check(CouncilRule rule, int seats) {
        if (seats > 0) {
            unmetRequirements(rule, seats).findFirst().ifPresent(it -> {
                throw BadInput.byRule("problem.rule-beyond-seats." + it.what(), it.heads(), seats);
            });
        }
    }

    /** The rule's requirements that the currently held seats cannot meet. Empty for an advisory council, which never votes. */
    public static List<RuleMessage> unreachable(Body body, List<Seat> seats) {
        int held = (int) seats.stream().filter(seat -> seat.holder() != null).count();
        return dependsOnSeatCount(body)
                ? unmetRequirements(body.rule(), held)
                        .map(it -> RuleMessage.of("council.rule.beyond." + it.what(), it.heads(), held))
                        .toList()
                : List.of();
    }

    /** Whether the rule depends on the number of seats. */
    static boolean dependsOnSeatCount(Body body) {
        return body.kind() != BodyKind.ADVISORY_COUNCIL
                && unmetRequirements(body.rule(), 0).findAny().isPresent();
    }

    private static Stream<Requirement> unmetRequirements(CouncilRule rule, int seats) {
        return Stream.of(
                        new Requirement("quorum", heads(rule.quorum())),
                        new Requirement("second-call", heads(rule.secondCallQuorum())),
                        new Requirement("majority", heads(rule.threshold())),
                        new Requirement("approvals", rule.minimumApprovals()))
                .filter(it -> it.heads() > seats);
    }

    private static int heads(@Nullable VoteRequirement voteRequirement) {
        return voteRequirement instanceof HeadCount count ? count.heads() : 0;
    }
}
