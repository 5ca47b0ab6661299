package org.hito.results.base;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.colombia.ActivityClass;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.text.NameNormaliser;

/**
 * The industry codes and chambers that select a cluster's firms from the mercantile register.
 *
 * @param codes divisions, groups or classes of CIIU Rev. 4 A.C., separated by commas
 * @param chambers words of the chambers' names, separated by commas; empty for all
 */
public record ClusterScope(UUID initiative, String codes, String chambers) {

    /** The CIIU revision of the codes. */
    static final int REVISION = 4;

    public List<ActivityClass> classes() {
        return ActivityCodes.split(codes).stream()
                .flatMap(it -> ActivityClasses.below(it).stream())
                .distinct()
                .toList();
    }

    List<String> chamberWords() {
        return Stream.of(chambers.split("[,;]"))
                .map(NameNormaliser::of)
                .filter(it -> !it.isEmpty())
                .sorted()
                .toList();
    }

    boolean selectsSameAs(ClusterScope other) {
        return codes.equals(other.codes) && chamberWords().equals(other.chamberWords());
    }
}
