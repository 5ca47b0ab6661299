package org.hito.council.item;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A template that recognises text generated from it, so that the text can be translated.
 *
 * @param text with optional placeholders from <code>{0}</code> on, in any order
 * @param value the regular expression for a placeholder's value
 */
record TextTemplate(String text, String value) {

    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");

    /** Numbers and references have no space. */
    static TextTemplate aroundReferences(String text) {
        return new TextTemplate(text, "(\\S+)");
    }

    static TextTemplate aroundWords(String text) {
        return new TextTemplate(text, "(.+?)");
    }

    /**
     * Translates generated text.
     *
     * @param frames the templates in the possible source language
     * @param other the same templates in the target language
     * @return null if no template matches
     */
    static @Nullable String translate(String composed, List<TextTemplate> frames, Supplier<List<TextTemplate>> other) {
        for (int i = 0; i < frames.size(); i++) {
            Map<String, String> filled = frames.get(i).read(composed);
            if (filled != null) {
                return other.get().get(i).fill(filled);
            }
        }
        return null;
    }

    /** Returns the placeholder values by number, or null if the line does not match. */
    @Nullable
    Map<String, String> read(String line) {
        int first = text.indexOf('{');
        if (first < 0) {
            return line.equals(text) ? Map.of() : null;
        }
        if (!line.startsWith(text.substring(0, first))) {
            return null;
        }
        List<String> places = new ArrayList<>();
        StringBuilder pattern = new StringBuilder();
        Matcher place = PLACE.matcher(text);
        int from = 0;
        while (place.find()) {
            pattern.append(Pattern.quote(text.substring(from, place.start()))).append(value);
            places.add(place.group(1));
            from = place.end();
        }
        Matcher found =
                Pattern.compile(pattern + Pattern.quote(text.substring(from))).matcher(line);
        if (!found.matches()) {
            return null;
        }
        Map<String, String> filled = new HashMap<>();
        for (int i = 0; i < places.size(); i++) {
            filled.put(places.get(i), found.group(i + 1));
        }
        return filled;
    }

    private String fill(Map<String, String> values) {
        return PLACE.matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(1), it.group())));
    }
}
