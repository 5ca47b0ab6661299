package org.hito.results.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.indicator.Indicator;

/** Looks up an initiative's indicators by the names used in an uploaded file or an API call. */
final class IndicatorNames {
    private final List<Indicator> all;
    private final Map<String, List<Indicator>> exact = new HashMap<>();
    private final Map<String, List<Indicator>> plain = new HashMap<>();

    IndicatorNames(List<Indicator> all) {
        this.all = all;
        for (Indicator indicator : all) {
            List<String> names = List.of(
                    indicator.name(), withUnit(indicator), indicator.id().toString());
            index(exact, names.stream().map(IndicatorNames::lowerCase), indicator);
            index(plain, names.stream().map(NameNormaliser::of), indicator);
        }
    }

    private static void index(Map<String, List<Indicator>> index, Stream<String> keys, Indicator indicator) {
        keys.filter(it -> !it.isEmpty())
                .distinct()
                .forEach(key ->
                        index.computeIfAbsent(key, it -> new ArrayList<>()).add(indicator));
    }

    List<Indicator> all() {
        return all;
    }

    /** By id or name, with or without the unit. Accents and punctuation matter only if the name matches exactly. */
    List<Indicator> matching(String name) {
        List<Indicator> same = exact.get(lowerCase(name));
        return same != null ? same : plain.getOrDefault(NameNormaliser.of(name), List.of());
    }

    boolean knows(String name) {
        return !matching(name).isEmpty();
    }

    Optional<Indicator> find(String name) {
        return Optional.of(matching(name)).filter(it -> it.size() == 1).map(it -> it.get(0));
    }

    /** The simplest name that finds only this indicator. */
    String uniqueName(Indicator indicator) {
        return Stream.of(indicator.name(), withUnit(indicator))
                .filter(it -> find(it).isPresent())
                .findFirst()
                .orElseGet(indicator.id()::toString);
    }

    static String withUnit(Indicator indicator) {
        return indicator.name() + " (" + indicator.unit() + ")";
    }

    private static String lowerCase(String name) {
        return name.strip().toLowerCase(Locale.ROOT);
    }
}
