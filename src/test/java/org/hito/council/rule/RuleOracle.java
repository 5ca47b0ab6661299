package org.hito.council.rule;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A second implementation of the voting rules, written from their text alone, that tries every way of casting the missing
 * ballots. It is slow on purpose: it shares no shortcuts and no types with the policy.
 *
 * <ul>
 * <li>S are the filled seats that are not recused, C their ballots, V the ballots that are not abstentions, and P the seats
 * that attend or have voted.
 * <li>Quorum: C, or P if the rule counts presence, is more than a share of S, or at least a share or a count. A written vote
 * by all requires C = S instead. A second call may have its own quorum.
 * <li>The outcome is the first that applies: approvals carry; approvals and conditional approvals together carry; rejections
 * carry. Otherwise the matter is returned. Votes carry if they are more than a share of the base (S, P or V), or at least a
 * share or a count. With the tie-break, they also carry if they are exactly the share and include the chair's ballot. An
 * approval of either kind also needs the minimum number of votes in favour, and no more rejections than the maximum.
 * <li>Settled: there is a quorum, and every way of casting the missing ballots gives the same outcome.
 * </ul>
 */
public final class RuleOracle {

    public enum Result {
        APPROVED,
        APPROVED_WITH_CONDITIONS,
        RETURNED,
        REJECTED,
        LAPSED
    }

    /** What one seat did. */
    public enum Act {
        ABSENT,
        ATTENDING,
        APPROVE,
        APPROVE_WITH_CONDITIONS,
        RETURN,
        REJECT,
        ABSTAIN,
        RECUSED,
        RECUSED_AFTER_VOTING,
        VACANT
    }

    public static final Act[] BALLOTS = {Act.APPROVE, Act.APPROVE_WITH_CONDITIONS, Act.RETURN, Act.REJECT, Act.ABSTAIN};

    /** A body at one moment: the chair's action, and how many other seats took each action. */
    public record Body(Act chair, int[] others) {

        int of(Act act) {
            return others[act.ordinal()] + (chair == act ? 1 : 0);
        }

        int uncast() {
            return of(Act.ABSENT) + of(Act.ATTENDING);
        }

        Body with(Act newChair) {
            return new Body(newChair, others.clone());
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder("chair " + chair);
            for (Act act : Act.values()) {
                if (others[act.ordinal()] > 0) {
                    text.append(", ").append(others[act.ordinal()]).append(' ').append(act);
                }
            }
            return text.toString();
        }
    }

    /**
     * A threshold: more than part/whole or, if {@code enough}, at least that share and more than zero. If whole is 0, a
     * count of at least part.
     */
    public record Amount(int part, int whole, boolean enough) {

        public Amount(int part, int whole) {
            this(part, whole, false);
        }

        boolean metBy(int count, int of) {
            return whole == 0
                    ? count >= part
                    : count * whole > of * part || (enough && count > 0 && exactly(count, of));
        }

        boolean exactly(int count, int of) {
            return whole != 0 && count * whole == of * part;
        }

        @Override
        public String toString() {
            return whole == 0 ? String.valueOf(part) : (enough ? ">=" : "") + part + "/" + whole;
        }
    }

    /** @param maximumRejections negative for no limit; {@code base} is S, P or V */
    public record Text(
            Amount quorum,
            boolean byPresence,
            boolean byAll,
            Amount threshold,
            char base,
            int minimumApprovals,
            int maximumRejections,
            boolean tieBreak) {}

    private static final int MOST_SEATS_BITS = 8;
    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    private final Text rule;

    /** Caches the reachable results, keyed by the ballots cast and the number missing. */
    private final Map<Long, Set<Result>> reached = new HashMap<>();

    public RuleOracle(Text rule) {
        this.rule = rule;
    }

    private static int s(Body body) {
        return body.uncast() + c(body);
    }

    private static int c(Body body) {
        int cast = 0;
        for (Act ballot : BALLOTS) {
            cast += body.of(ballot);
        }
        return cast;
    }

    public boolean quorum(Body body) {
        int s = s(body);
        int c = c(body);
        if (rule.byAll) {
            return s > 0 && c == s;
        }
        return rule.quorum.metBy(rule.byPresence ? c + body.of(Act.ATTENDING) : c, s);
    }

    public Result closedNow(Body body) {
        if (s(body) == 0 || !quorum(body)) {
            return Result.LAPSED;
        }
        int base = switch (rule.base) {
            case 'S' -> s(body);
            case 'P' -> c(body) + body.of(Act.ATTENDING);
            default -> c(body) - body.of(Act.ABSTAIN);
        };
        int approve = body.of(Act.APPROVE);
        int either = approve + body.of(Act.APPROVE_WITH_CONDITIONS);
        int reject = body.of(Act.REJECT);
        boolean chairApproves = body.chair == Act.APPROVE;
        boolean chairApprovesSomehow = chairApproves || body.chair == Act.APPROVE_WITH_CONDITIONS;
        boolean blocked = rule.maximumRejections >= 0 && reject > rule.maximumRejections;
        if (!blocked && approve >= rule.minimumApprovals && carries(approve, base, chairApproves)) {
            return Result.APPROVED;
        }
        if (!blocked && either >= rule.minimumApprovals && carries(either, base, chairApprovesSomehow)) {
            return Result.APPROVED_WITH_CONDITIONS;
        }
        return carries(reject, base, body.chair == Act.REJECT) ? Result.REJECTED : Result.RETURNED;
    }

    private boolean carries(int votes, int base, boolean chairAmongThem) {
        return rule.threshold.metBy(votes, base)
                || (rule.tieBreak && chairAmongThem && rule.threshold.exactly(votes, base));
    }

    /** Returns every result that some way of casting the missing ballots leads to. */
    public Set<Result> reachable(Body body) {
        return reached.computeIfAbsent(kept(body), key -> {
            Set<Result> results = EnumSet.noneOf(Result.class);
            everyFilling(body, filled -> results.add(closedNow(filled)));
            return results;
        });
    }

    /**
     * The cache key: the ballots cast and the number missing, with the chair's encoded separately. It does not matter which
     * other seats are missing. Multiplying by an odd number keeps the keys distinct and spreads them over all bits;
     * otherwise most would share one hash bucket.
     */
    private static long kept(Body body) {
        boolean chairMissing = body.chair == Act.ABSENT || body.chair == Act.ATTENDING;
        long key = chairMissing ? Act.ABSENT.ordinal() : body.chair.ordinal();
        key = key << MOST_SEATS_BITS | body.others[Act.ABSENT.ordinal()] + body.others[Act.ATTENDING.ordinal()];
        for (Act ballot : BALLOTS) {
            key = key << MOST_SEATS_BITS | body.others[ballot.ordinal()];
        }
        return key * SPREAD;
    }

    private static void everyFilling(Body body, Consumer<Body> each) {
        if (body.chair == Act.ABSENT || body.chair == Act.ATTENDING) {
            for (Act ballot : BALLOTS) {
                everyFilling(body.with(ballot), each);
            }
            return;
        }
        int[] others = body.others.clone();
        int missing = others[Act.ABSENT.ordinal()] + others[Act.ATTENDING.ordinal()];
        others[Act.ABSENT.ordinal()] = 0;
        others[Act.ATTENDING.ordinal()] = 0;
        spread(body.chair, others, missing, 0, each);
    }

    private static void spread(Act chair, int[] others, int missing, int ballot, Consumer<Body> each) {
        int act = BALLOTS[ballot].ordinal();
        int before = others[act];
        if (ballot == BALLOTS.length - 1) {
            others[act] = before + missing;
            each.accept(new Body(chair, others));
            others[act] = before;
            return;
        }
        for (int some = 0; some <= missing; some++) {
            others[act] = before + some;
            spread(chair, others, missing - some, ballot + 1, each);
        }
        others[act] = before;
    }

    public boolean isSettled(Body body) {
        return closedNow(body) != Result.LAPSED && reachable(body).size() == 1;
    }

    /**
     * Returns the fewest further ballots of one kind that settle the vote with that result, whichever seats cast them; -1 if
     * no number does.
     */
    public int needed(Body body, Act ballot, Result wanted) {
        for (int k = 0; k <= body.uncast(); k++) {
            if (settledByEvery(k, body, ballot, wanted)) {
                return k;
            }
        }
        return -1;
    }

    private boolean settledByEvery(int k, Body body, Act ballot, Result wanted) {
        boolean chairMissing = body.chair == Act.ABSENT || body.chair == Act.ATTENDING;
        for (int chairs = 0; chairs <= (chairMissing && k > 0 ? 1 : 0); chairs++) {
            Act chair = chairs == 1 ? ballot : body.chair;
            int absent = body.others[Act.ABSENT.ordinal()];
            int attending = body.others[Act.ATTENDING.ordinal()];
            for (int fromAttending = 0; fromAttending <= attending; fromAttending++) {
                int fromAbsent = k - chairs - fromAttending;
                if (fromAbsent < 0 || fromAbsent > absent) {
                    continue;
                }
                int[] others = body.others.clone();
                others[Act.ATTENDING.ordinal()] -= fromAttending;
                others[Act.ABSENT.ordinal()] -= fromAbsent;
                others[ballot.ordinal()] += fromAttending + fromAbsent;
                Body then = new Body(chair, others);
                if (!isSettled(then) || closedNow(then) != wanted) {
                    return false;
                }
            }
        }
        return true;
    }
}
