package org.hito.workflow.paste;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The headings that a kind of list accepts in addition to the labels of its form. */
public interface ListVocabulary {

    /** For lists that accept only their form's labels. */
    ListVocabulary NONE = new ListVocabulary() {};

    /**
     * The key of the field that a heading names, also if the list lacks that field. Null if the heading is unknown.
     *
     * @param headings all headings of the table, which may change the meaning of this one
     */
    default @Nullable String field(String heading, List<String> headings) {
        return null;
    }

    /** The option values of a new row that does not bring them, by field key. */
    default Map<String, String> defaults() {
        return Map.of();
    }
}
