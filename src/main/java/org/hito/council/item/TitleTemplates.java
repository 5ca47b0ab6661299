package org.hito.council.item;

import java.util.List;
import java.util.Locale;

/**
 * Supplies the templates from which a module generates the titles of the matters that it submits to a council, so that
 * stored titles can be translated. The name after a prefix is not translated.
 */
public interface TitleTemplates {

    /** The title prefixes, each of which is followed by a name. Their number and order are the same in every language. */
    List<String> prefixes(Locale language);

    /** The same prefixes, in the same order, as earlier releases stored them. They are shown in today's wording. */
    default List<String> earlierPrefixes(Locale language) {
        return prefixes(language);
    }

    /**
     * Templates for names built around numbers and references. The placeholders are <code>{0}</code> and <code>{1}</code>,
     * and their values contain no space. Number and order are the same in every language.
     */
    default List<String> nameTemplates(Locale language) {
        return List.of();
    }

    /**
     * Templates for the lines that a module adds around user-written text, with placeholders <code>{0}</code> to
     * <code>{3}</code>. Number and order are the same in every language.
     *
     * @see MessageLineTemplates
     */
    default List<String> lines(Locale language) {
        return List.of();
    }
}
