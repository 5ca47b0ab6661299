package org.hito.assurance.proof;

import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A file of a proof.
 *
 * @param path in the folder; letters that every computer takes
 * @param kind its word is {@code proof.paper.<kind>}
 * @param name as people know it, in the language of the moment
 * @param home what it belongs to, where people look for it
 * @param of what names it in the trail
 * @param sealed where the trail holds its SHA-256, or null for a copy to read
 * @param from entry that tells where it comes from, if there can be another of the same name
 * @param content null where somebody took away what was sealed: the proof lacks it, and its check says so
 */
record Paper(
        String path,
        String kind,
        Supplier<String> name,
        Home home,
        Map<String, String> of,
        @Nullable Place sealed,
        @Nullable Place from,
        ProofZip.@Nullable Content content) {

    Paper(
            String path,
            String kind,
            Supplier<String> name,
            Home home,
            Map<String, String> of,
            @Nullable Place sealed,
            @Nullable Supplier<byte[]> content) {
        this(path, kind, name, home, of, sealed, null, content == null ? null : out -> out.write(content.get()));
    }

    boolean gone() {
        return content == null;
    }

    /** What exists in several languages is offered in that of the reader. */
    boolean isFor(Locale language) {
        return !path.matches(".*\\.(es|en)\\.[a-z]+") || path.contains("." + language.getLanguage() + ".");
    }
}
