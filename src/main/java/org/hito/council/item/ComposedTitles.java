package org.hito.council.item;

import java.util.List;
import java.util.Locale;

/** How titles of items begin that a module composes, so that they read in any language; the name that follows stays as it is. */
public interface ComposedTitles {

    /** Always as many and in the same order, whatever the language; each ends before the name. */
    List<String> beginnings(Locale language);

    /** The same beginnings, in the same order, as earlier releases stored them. They are shown in today's wording. */
    default List<String> earlierBeginnings(Locale language) {
        return beginnings(language);
    }

    /**
     * Names that are composed around numbers and references, which stand in them as <code>{0}</code> and <code>{1}</code> and have no
     * space; as many and in the same order in any language.
     */
    default List<String> frames(Locale language) {
        return List.of();
    }

    /**
     * Lines that a module puts into a text around what people wrote, with its places as <code>{0}</code> to <code>{3}</code>; as many
     * and in the same order in any language.
     *
     * @see ComposedLines
     */
    default List<String> lines(Locale language) {
        return List.of();
    }
}
