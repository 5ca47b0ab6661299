package org.hito.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;

/**
 * One row of the results table: a measurement, its reference, and whether their ratio meets the target.
 *
 * @param control the ratio of two measurements of the same side; far from 1 means that the machine was busy; 0 for counts
 */
record Row(String name, String ours, String beside, double ratio, Aim aim, double control, boolean met) {

    Row(String name, String ours, String beside, double ratio, Aim aim, double control) {
        this(name, ours, beside, ratio, aim, control, aim.metBy(ratio));
    }

    /**
     * An upper or lower limit for a ratio.
     *
     * @param tolerance a difference in time that meets the aim whatever the ratio
     */
    record Aim(double limit, boolean atLeast, Duration tolerance) {

        static Aim atLeast(double limit) {
            return new Aim(limit, true, Duration.ZERO);
        }

        static Aim atMost(double limit) {
            return new Aim(limit, false, Duration.ZERO);
        }

        boolean metBy(double ratio) {
            return atLeast ? ratio >= limit : ratio <= limit;
        }

        @Override
        public String toString() {
            return (atLeast ? "≥ " : "≤ ") + limit + (tolerance.isZero() ? "" : " or +" + tolerance.toMillis() + " ms");
        }
    }

    static Row of(String name, double ours, double beside, DoubleFunction<String> words, Aim aim, double control) {
        boolean tolerated = aim.tolerance.isPositive() && ours - beside <= aim.tolerance.toNanos();
        return new Row(
                name,
                words.apply(ours),
                words.apply(beside),
                ours / beside,
                aim,
                control,
                tolerated || aim.metBy(ours / beside));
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
