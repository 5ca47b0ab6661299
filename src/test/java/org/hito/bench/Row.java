package org.hito.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/**
 * One row of the results table: a measurement, its reference, and whether their ratio meets the target.
 *
 * @param control the ratio of two measurements of the same side; far from 1 means that the machine was busy; 0 for counts
 */
record Row(String name, String ours, String beside, double ratio, Aim aim, double control) {

    /** An upper or lower limit for a ratio. */
    record Aim(double limit, boolean atLeast) {

        static Aim atLeast(double limit) {
            return new Aim(limit, true);
        }

        static Aim atMost(double limit) {
            return new Aim(limit, false);
        }

        boolean metBy(double ratio) {
            return atLeast ? ratio >= limit : ratio <= limit;
        }

        @Override
        public String toString() {
            return (atLeast ? "≥ " : "≤ ") + String.format(Locale.ROOT, "%s", limit);
        }
    }

    static Row of(String name, double ours, double beside, DoubleFunction<String> words, Aim aim, double control) {
        return new Row(name, words.apply(ours), words.apply(beside), ours / beside, aim, control);
    }

    static String millis(double nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }

    static String seconds(double nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    static String aSecond(double times) {
        return String.format(Locale.ROOT, "%.0f/s", times);
    }

    boolean met() {
        return aim.metBy(ratio);
    }

    List<String> cells() {
        return List.of(
                name,
                ours,
                beside,
                String.format(Locale.ROOT, "%.2f", ratio),
                aim.toString(),
                met() ? "met" : "missed",
                control == 0 ? "" : String.format(Locale.ROOT, "%.2f", control));
    }

    static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted.length % 2 == 1
                ? sorted[sorted.length / 2]
                : (sorted[sorted.length / 2 - 1] + sorted[sorted.length / 2]) / 2;
    }
}
