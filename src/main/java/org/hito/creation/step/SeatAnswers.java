package org.hito.creation.step;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.SeatPlaceholders;
import org.hito.initiative.lookup.FirmsOfCluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts advisory seats between the form, where an open seat is empty, and storage, where it holds placeholders. */
final class SeatAnswers {

    static final String LIST = "advisorySeats";
    static final String FIRM = "firm";
    static final String HOLDER = "holder";
    static final String POSITION = "position";

    /** Is stored for a seat without a person, because released forms require a position. */
    static final String PLACEHOLDER_POSITION = "PRESIDENT";

    private final SeatPlaceholders placeholders;
    private final Locale locale;

    SeatAnswers(SeatPlaceholders placeholders, Locale locale) {
        this.placeholders = placeholders;
        this.locale = locale;
    }

    /**
     * Returns nine seats with the stored answers, except placeholders. An open name is an empty text, so that a client that
     * keeps initial values and invents the rest leaves the seat open.
     */
    ArrayNode forForm(JsonNode stored) {
        ArrayNode seats = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < SeatPlaceholders.SEATS; i++) {
            ObjectNode seat = stored.path(i) instanceof ObjectNode it ? it.deepCopy() : seats.objectNode();
            if (isEmpty(seat, FIRM) || placeholders.isFirm(text(seat, FIRM))) {
                seat.put(FIRM, "");
            }
            if (isEmpty(seat, HOLDER) || placeholders.isHolder(text(seat, HOLDER))) {
                seat.put(HOLDER, "").remove(POSITION);
            }
            seats.add(seat);
        }
        return seats;
    }

    /**
     * Returns a copy with placeholders for what was left open. A seat that stays open keeps its stored placeholders, so
     * that it does not count as changed. Values of the wrong type are left to validation.
     */
    ArrayNode forStorage(ArrayNode sent, JsonNode stored) {
        ArrayNode seats = sent.deepCopy();
        for (int i = 0; i < seats.size(); i++) {
            if (seats.get(i) instanceof ObjectNode seat && isEmpty(seat, HOLDER) && isEmpty(seat, POSITION)) {
                JsonNode before = stored.path(i);
                boolean wasOpen = placeholders.isHolder(text(before, HOLDER));
                seat.put(POSITION, wasOpen ? text(before, POSITION) : PLACEHOLDER_POSITION);
            }
        }
        fill(seats, stored, FIRM, placeholders::isFirm, number -> placeholders.firm(number, locale));
        fill(seats, stored, HOLDER, placeholders::isHolder, number -> placeholders.holder(number, locale));
        return seats;
    }

    /** Two seats cannot have the same name, so a seat whose own number is taken gets the lowest free one. */
    private static void fill(
            ArrayNode seats,
            JsonNode stored,
            String key,
            Predicate<String> isPlaceholder,
            IntFunction<String> numbered) {
        Set<String> taken = new HashSet<>();
        seats.forEach(seat -> taken.add(FirmsOfCluster.normalise(text(seat, key))));
        for (int i = 0; i < seats.size(); i++) {
            fillIfEmpty(seats.get(i), key, Stream.of(text(stored.path(i), key)).filter(isPlaceholder), taken);
        }
        for (int i = 0; i < seats.size(); i++) {
            IntStream numbers = IntStream.concat(IntStream.of(i + 1), IntStream.rangeClosed(1, SeatPlaceholders.SEATS));
            fillIfEmpty(seats.get(i), key, numbers.mapToObj(numbered).filter(isPlaceholder), taken);
        }
    }

    private static void fillIfEmpty(JsonNode row, String key, Stream<String> names, Set<String> taken) {
        if (row instanceof ObjectNode seat && isEmpty(seat, key)) {
            names.filter(it -> !taken.contains(FirmsOfCluster.normalise(it)))
                    .findFirst()
                    .ifPresent(it -> {
                        taken.add(FirmsOfCluster.normalise(it));
                        seat.put(key, it);
                    });
        }
    }

    private static boolean isEmpty(ObjectNode seat, String key) {
        return !seat.hasNonNull(key)
                || (seat.path(key).isString() && text(seat, key).isBlank());
    }

    private static String text(JsonNode seat, String key) {
        return seat.path(key).isString() ? seat.path(key).stringValue() : "";
    }
}
