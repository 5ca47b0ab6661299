package org.hito.results.change;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Target;

/**
 * A proposed correction or annulment of an indicator, on which the council votes.
 *
 * @param indicatorName as it was when the council was asked
 * @param columns the new scope, unit or direction, by column
 * @param removedTargets the targets to remove. Only removed and added targets are stored, because the others may be
 *     edited while the council decides
 */
record IndicatorChange(
        UUID id,
        String indicatorName,
        boolean annuls,
        Map<String, String> columns,
        List<Target> removedTargets,
        List<Target> addedTargets,
        String grounds,
        UUID askedBy) {

    static IndicatorChange annulment(Indicator it, String grounds, UUID askedBy) {
        return new IndicatorChange(it.id(), it.name(), true, Map.of(), List.of(), List.of(), grounds, askedBy);
    }

    static IndicatorChange correction(
            Indicator it, Map<String, String> columns, List<Target> targets, String grounds, UUID askedBy) {
        List<Target> stored = it.running().targets();
        return new IndicatorChange(
                it.id(),
                it.name(),
                false,
                columns,
                without(stored, targets),
                without(targets, stored),
                grounds,
                askedBy);
    }

    boolean changesTargets() {
        return !removedTargets.isEmpty() || !addedTargets.isEmpty();
    }

    /** The targets after the change, by date. */
    List<Target> applyTo(List<Target> targets) {
        Stream<Target> kept = without(targets, removedTargets).stream()
                .filter(it ->
                        addedTargets.stream().noneMatch(added -> added.by().equals(it.by())));
        return Stream.concat(kept, addedTargets.stream())
                .sorted(Comparator.comparing(Target::by))
                .toList();
    }

    /** Trailing zeros are ignored. */
    static List<Target> without(List<Target> targets, List<Target> others) {
        return targets.stream()
                .filter(it -> others.stream()
                        .noneMatch(other ->
                                other.by().equals(it.by()) && other.value().compareTo(it.value()) == 0))
                .toList();
    }
}
