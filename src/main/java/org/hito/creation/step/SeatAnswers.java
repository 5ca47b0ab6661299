package org.hito.creation.step;

import org.hito.form.SeatPlaceholders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts advisory seats between the form and storage, where earlier releases left placeholders in open seats. */
record SeatAnswers(SeatPlaceholders placeholders) {

    /**
     * Returns nine seats with the stored answers. An open name is an empty text, so that a client that keeps initial values
     * and invents the rest leaves the seat open.
     */
    ArrayNode forForm(JsonNode stored) {
        ArrayNode seats = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < SeatPlaceholders.SEATS; i++) {
            ObjectNode seat = seats.addObject().put("firm", "").put("holder", "");
            if (cleared(stored.path(i)) instanceof ObjectNode answers) {
                seat.setAll(answers);
            }
        }
        return seats;
    }

    /** Returns a copy in which open seats are empty. A seat that nobody changed stays as it is stored, so that it counts as unchanged. */
    ArrayNode forStorage(ArrayNode sent, JsonNode stored) {
        ArrayNode seats = sent.arrayNode();
        for (int i = 0; i < sent.size(); i++) {
            JsonNode seat = cleared(sent.get(i));
            seats.add(seat.equals(cleared(stored.path(i))) ? stored.path(i).deepCopy() : seat);
        }
        return seats;
    }

    private JsonNode cleared(JsonNode seat) {
        JsonNode copy = seat.deepCopy();
        placeholders.clear(copy);
        return copy;
    }
}
