package org.hito.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Runs the competing sides of a benchmark alternately and returns their medians, so that other load on the machine
 * affects them equally.
 */
final class Turns {

    /** Work that returns its cost or its throughput. */
    interface Work {
        double measure() throws Exception;
    }

    /** The time limit. Slower work gets fewer turns. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final int FEWEST = 3;

    private Turns() {}

    /** Returns the median of each piece of work, after some warm-up turns. */
    static double[] medians(int warm, int turns, List<Work> all) throws Exception {
        return medians(warm, turns, PATIENCE, all);
    }

    /** @param patience the time after which no more turns begin */
    static double[] medians(int warm, int turns, Duration patience, List<Work> all) throws Exception {
        round(warm, 1, patience, all);
        return medians(round(turns, FEWEST, patience, all));
    }

    /**
     * Returns the median of each piece of work, corrected for the machine's speed, which varies more between turns than the
     * sides differ within one.
     */
    static double[] atOnePace(int turns, Duration patience, List<Work> all) throws Exception {
        List<double[]> seen = round(turns, FEWEST, patience, all);
        double usual = Row.median(seen.stream().mapToDouble(Turns::pace).toArray());
        return medians(seen.stream()
                .map(turn ->
                        Arrays.stream(turn).map(it -> it * usual / pace(turn)).toArray())
                .toList());
    }

    private static double pace(double[] turn) {
        return Arrays.stream(turn).sum();
    }

    private static double[] medians(List<double[]> seen) {
        return IntStream.range(0, seen.get(0).length)
                .mapToDouble(side ->
                        Row.median(seen.stream().mapToDouble(it -> it[side]).toArray()))
                .toArray();
    }

    private static List<double[]> round(int turns, int fewest, Duration patience, List<Work> all) throws Exception {
        List<double[]> seen = new ArrayList<>();
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, all.size()).boxed().toList());
        Random chance = new Random(turns);
        long end = System.nanoTime() + patience.toNanos();
        while (seen.size() < turns && (seen.size() < fewest || System.nanoTime() < end)) {

            double[] turn = new double[all.size()];
            // work is a fifth faster after other work on the same server, so the order is shuffled
            Collections.shuffle(order, chance);
            for (int next : order) {
                turn[next] = all.get(next).measure();
            }
            seen.add(turn);
        }
        return seen;
    }
}
