package org.hito.council.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.hito.council.rule.RuleOracle.Act;
import org.hito.council.rule.RuleOracle.Amount;
import org.hito.council.rule.RuleOracle.Body;
import org.hito.council.rule.RuleOracle.Text;

/** Builds bodies and rules for the tally tests, and converts them to the policy's input. */
public final class Rolls {

    private Rolls() {}

    /**
     * Checks every body with this many seats, including the chair, in which each seat took one of these actions. Also covers
     * bodies without a chair.
     */
    public static void every(int seats, Act[] acts, Consumer<Body> check) {
        if (seats == 0) {
            check.accept(new Body(Act.VACANT, new int[Act.values().length]));
            return;
        }
        for (Act chair : acts) {
            others(seats - 1, acts, 0, new int[Act.values().length], counts -> check.accept(new Body(chair, counts)));
        }
    }

    private static void others(int left, Act[] acts, int next, int[] counts, Consumer<int[]> check) {
        int act = acts[next].ordinal();
        if (next == acts.length - 1) {
            counts[act] = left;
            check.accept(counts.clone());
            counts[act] = 0;
            return;
        }
        for (int some = 0; some <= left; some++) {
            counts[act] = some;
            others(left - some, acts, next + 1, counts, check);
        }
        counts[act] = 0;
    }

    /** Returns a random body that favours one vote and has few ballots missing, so that ties and edge cases are common. */
    public static Body some(Random random, int seats, int mostUncast) {
        Act[] acts = Act.values();
        Act leaning = acts[2 + random.nextInt(5)];
        int[] others = new int[acts.length];
        Act chair = acts[random.nextInt(acts.length)];
        int uncast = chair == Act.ABSENT || chair == Act.ATTENDING ? 1 : 0;
        for (int seat = 1; seat < seats; ) {
            Act act = random.nextInt(3) > 0 ? leaning : acts[random.nextInt(acts.length)];
            boolean missing = act == Act.ABSENT || act == Act.ATTENDING;
            if (!missing || uncast++ < mostUncast) {
                others[act.ordinal()]++;
                seat++;
            }
        }
        return new Body(chair, others);
    }

    public static Text someRule(Random random) {
        return new Text(
                amount(random, 12),
                random.nextBoolean(),
                random.nextInt(6) == 0,
                amount(random, 12),
                "SPV".charAt(random.nextInt(3)),
                random.nextInt(3) == 0 ? random.nextInt(8) : 0,
                random.nextInt(3) == 0 ? random.nextInt(5) : -1,
                random.nextBoolean());
    }

    private static Amount amount(Random random, int mostHeads) {
        if (random.nextInt(4) == 0) {
            return new Amount(1 + random.nextInt(mostHeads), 0);
        }
        int whole = 2 + random.nextInt(4);
        return new Amount(1 + random.nextInt(whole - 1), whole, random.nextInt(3) == 0);
    }

    /** The first seat is the chair's. */
    public static List<SeatVoteState> roll(Body body) {
        List<SeatVoteState> roll = new ArrayList<>();
        roll.add(voteState(body.chair(), true));
        for (Act act : Act.values()) {
            for (int seat = 0; seat < body.others()[act.ordinal()]; seat++) {
                roll.add(voteState(act, false));
            }
        }
        return roll;
    }

    public static SeatVoteState voteState(Act act, boolean chair) {
        return switch (act) {
            case ABSENT -> new SeatVoteState(chair, true, false, null);
            case ATTENDING -> new SeatVoteState(chair, true, false, true, null);
            case VACANT -> new SeatVoteState(chair, false, false, null);
            case RECUSED -> new SeatVoteState(chair, true, true, true, null);
            case RECUSED_AFTER_VOTING -> new SeatVoteState(chair, true, true, Vote.REJECT);
            default -> new SeatVoteState(chair, true, false, Vote.valueOf(act.name()));
        };
    }

    public static CouncilRule rule(Text text) {
        return new CouncilRule(
                "simple",
                VoteRequirement.of(text.quorum().toString()),
                text.byPresence() ? QuorumBy.PRESENCE : QuorumBy.BALLOTS,
                text.byAll(),
                null,
                VoteRequirement.of(text.threshold().toString()),
                switch (text.base()) {
                    case 'S' -> ThresholdBase.SEATS;
                    case 'P' -> ThresholdBase.PRESENT;
                    default -> ThresholdBase.CAST;
                },
                text.minimumApprovals(),
                text.maximumRejections() < 0 ? null : text.maximumRejections(),
                text.tieBreak(),
                false,
                BallotsShown.COUNT_AT_ONCE,
                5,
                5,
                false,
                WaivedBy.BODY);
    }
}
