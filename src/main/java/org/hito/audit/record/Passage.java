package org.hito.audit.record;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A piece of text that the search finds as a whole, such as an answer or a page of a file.
 *
 * @param label what it is within its record, such as the question; may be empty
 * @param place appended to the path of its record: a fragment, a query, or nothing
 */
public record Passage(String label, String text, String place) {

    /** Separates the cells of a row. */
    public static final String CELLS = " · ";

    /** One passage of the cells that have a text, or none. Documents of earlier releases lack some values. */
    public static Stream<Passage> of(String label, String place, @Nullable String... cells) {
        String text = Stream.of(cells).filter(it -> it != null && !it.isBlank()).collect(Collectors.joining(CELLS));
        return text.isEmpty() ? Stream.empty() : Stream.of(new Passage(label, text, place));
    }
}
