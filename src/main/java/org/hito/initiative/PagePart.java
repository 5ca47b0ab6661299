package org.hito.initiative;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.initiative.SectionPage.Reader;

/**
 * A collapsible panel that a module adds to an initiative's page ({@link SectionPage}), declared as a bean. It is loaded
 * from its own URL when the reader expands it. That URL shows the page with this panel open, so a panel has its own handler,
 * access check, parameters and export.
 *
 * @param host what follows {@code /initiatives/<id>} in the path of the page that shows the part
 */
public record PagePart(
        String host,
        int order,
        String label,
        Function<Initiative, String> url,
        Predicate<Reader> condition,
        List<String> included,
        boolean startsOpen)
        implements InitiativeNavigationTarget {

    /** @param suffix what follows {@code /initiatives/<id>} in the part's path */
    public static PagePart of(String host, int order, String label, String suffix) {
        return of(host, order, label, initiative -> "/initiatives/" + initiative.id() + suffix);
    }

    public static PagePart of(String host, int order, String label, Function<Initiative, String> url) {
        return new PagePart(host, order, label, url, reader -> true, List.of(), false);
    }

    public PagePart when(Predicate<Reader> required) {
        return new PagePart(host, order, label, url, condition.and(required), included, startsOpen);
    }

    public PagePart including(String... suffixes) {
        return new PagePart(host, order, label, url, condition, List.of(suffixes), startsOpen);
    }

    /** For a short part of a short page: it unfolds as soon as the host page opens. */
    public PagePart unfolded() {
        return new PagePart(host, order, label, url, condition, included, true);
    }
}
