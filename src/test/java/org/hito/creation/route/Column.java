package org.hito.creation.route;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A column of a list, as far as the histories write in it.
 *
 * @param options the choices, or the word with which a text starts
 * @param from the keys of a source row that it takes its value from
 * @param required whether people fill it in before they complete the step
 */
record Column(
        String key,
        Type type,
        List<String> options,
        List<String> from,
        boolean required,
        Predicate<Map<String, String>> shown) {

    enum Type {
        TEXT,
        ORGANISATION,
        CHOICE,
        NUMBER,
        PAST_DAY,
        NEAR_DAY,
        FAR_DAY
    }

    static Column of(String key, Type type, String... options) {
        return new Column(key, type, List.of(options), List.of(), true, cells -> true);
    }

    static Column text(String key, String firstWord) {
        return of(key, Type.TEXT, firstWord);
    }

    /** New rows have the first option more often than the others. */
    static Column choice(String key, String... options) {
        return of(key, Type.CHOICE, options);
    }

    /** The same column in a later list, which takes its value from this one. */
    Column carried() {
        return carriedAs(key);
    }

    Column carriedAs(String newKey) {
        return new Column(newKey, type, options, List.of(key), true, cells -> true);
    }

    Column from(String... keys) {
        return new Column(key, type, options, List.of(keys), required, shown);
    }

    Column optional() {
        return new Column(key, type, options, from, false, shown);
    }

    Column onlyIf(String otherKey, String value) {
        return new Column(key, type, options, from, required, cells -> value.equals(cells.get(otherKey)));
    }
}
