package org.hito.results.indicator;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.platform.text.EnumParser;
import tools.jackson.databind.JsonNode;

/**
 * Extracts indicator definitions from the form in which an initiative schedules its activities, in the last phase of
 * its creation (phase IV). Activities that name the same indicator share it, with one target each.
 */
final class ScheduledIndicators {

    /** An indicator as an activity describes it. */
    record Scheduled(
            String name,
            String unit,
            ResultArea area,
            ResultLevel level,
            Direction direction,
            Frequency frequency,
            Baseline baseline,
            List<Target> targets) {}

    /** The required fields. A region's form may omit them, and such an activity has no indicator. */
    private static final List<String> KEYS = List.of(
            "indicator", "unit", "area", "resultLevel", "baseline", "baselineDate", "baselineSource", "target", "end");

    private ScheduledIndicators() {}

    /** @param answers of the form {@code schedule-activities} */
    static List<Scheduled> in(JsonNode answers) {
        Frequency frequency = frequency(answers.path("followUpFrequency").asString(""));
        Map<String, Scheduled> found = new LinkedHashMap<>();
        for (JsonNode activity : answers.path("activities")) {
            if (KEYS.stream().allMatch(activity::hasNonNull)) {
                Scheduled one = read(activity, frequency);
                found.merge((one.name() + "/" + one.unit()).toLowerCase(Locale.ROOT), one, ScheduledIndicators::merge);
            }
        }
        return List.copyOf(found.values());
    }

    private static Scheduled read(JsonNode activity, Frequency frequency) {
        BigDecimal baseline = activity.path("baseline").decimalValue();
        BigDecimal target = activity.path("target").decimalValue();
        return new Scheduled(
                activity.path("indicator").asString().strip(),
                activity.path("unit").asString("").strip(),
                EnumParser.of(ResultArea.values(), activity.path("area").asString()),
                EnumParser.of(ResultLevel.values(), activity.path("resultLevel").asString()),
                target.compareTo(baseline) < 0 ? Direction.DOWN : Direction.UP,
                frequency,
                new Baseline(
                        baseline,
                        LocalDate.parse(activity.path("baselineDate").asString()),
                        activity.path("baselineSource").asString("").strip()),
                List.of(new Target(target, LocalDate.parse(activity.path("end").asString()))));
    }

    /** Merges two descriptions of one indicator, using the earlier baseline. */
    private static Scheduled merge(Scheduled one, Scheduled other) {
        Scheduled first = other.baseline().on().isBefore(one.baseline().on()) ? other : one;
        List<Target> targets = new ArrayList<>(one.targets());
        other.targets().stream().filter(it -> !targets.contains(it)).forEach(targets::add);
        return new Scheduled(
                one.name(),
                one.unit(),
                one.area(),
                one.level(),
                first.direction(),
                one.frequency(),
                first.baseline(),
                List.copyOf(targets));
    }

    /** Maps the follow-up frequency to a measuring frequency: at most monthly, and yearly if none is given. */
    private static Frequency frequency(String followedUp) {
        return switch (followedUp) {
            case "WEEKLY", "MONTHLY" -> Frequency.MONTHLY;
            case "BIMONTHLY", "QUARTERLY" -> Frequency.QUARTERLY;
            case "HALF_YEARLY" -> Frequency.HALF_YEARLY;
            default -> Frequency.YEARLY;
        };
    }
}
