package org.hito.results.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;

/**
 * Matches the chambers of commerce selected for a cluster with those in a mercantile register extract, which uses short
 * names such as "ABURRA SUR".
 */
final class ChamberFilter {

    private static final int MAX_NAMES = 100;
    private static final Pattern TITLE = Pattern.compile("^camara( de comercio)?( de la| del?)? ");

    private final List<String> named;
    private final List<String> unmatched;
    private final Map<String, Boolean> found = new TreeMap<>();

    ChamberFilter(ClusterScope scope) {
        named = Stream.of(scope.chambers().split("[,;]"))
                .map(String::strip)
                .filter(it -> !NameNormaliser.of(it).isEmpty())
                .toList();
        unmatched = new ArrayList<>(named);
    }

    boolean includes(String chamber) {
        Boolean known = found.get(chamber);
        if (named.isEmpty() || known != null) {
            return known == null || known;
        }
        List<String> matching =
                named.stream().filter(it -> matches(it, chamber)).toList();
        unmatched.removeAll(matching);
        if (found.size() < MAX_NAMES) {
            found.put(chamber, !matching.isEmpty());
        }
        return !matching.isEmpty();
    }

    /** A part of the name is enough. The file may also lack the region: "MEDELLIN" is "Medellín para Antioquia". */
    private static boolean matches(String typed, String written) {
        String wanted = shortName(typed);
        return (" " + NameNormaliser.of(written) + " ").contains(" " + wanted + " ")
                || wanted.startsWith(shortName(written) + " para ");
    }

    private static String shortName(String name) {
        return TITLE.matcher(NameNormaliser.of(name)).replaceFirst("");
    }

    /** A misspelt name would otherwise leave out a whole chamber unnoticed. */
    void requireAllFound() {
        if (!unmatched.isEmpty()) {
            String names = found.keySet().stream().filter(it -> !it.isEmpty()).collect(Collectors.joining("; "));
            throw new BadInput(
                    "problem.extract-no-chamber", String.join(", ", unmatched), names.isEmpty() ? "—" : names);
        }
    }
}
