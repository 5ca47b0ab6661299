package org.hito.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.context.MessageSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows advisory seats that are empty or hold {@link SeatPlaceholders} as open, without a person or position.
 * Forms are recognised by their id, because deployed forms and chambers' copies cannot gain a property.
 */
public final class OpenSeats {

    /** Stands between the firm and the person where one text describes a seat. */
    public static final String SEPARATOR = " · ";

    /** The value of a firm or person that the founding leaves for later. */
    public static final String LATER = "LATER";

    private static final String DESIGN = SeatPlaceholders.FORM;
    private static final String FOUNDING = "name-advisers";
    private static final Map<String, String> LISTS = Map.of(DESIGN, SeatPlaceholders.LIST, FOUNDING, "seats");

    private final SeatPlaceholders placeholders;
    private final MessageSource messages;
    private final Locale locale;

    public OpenSeats(MessageSource messages, Locale locale) {
        this.placeholders = new SeatPlaceholders(messages);
        this.messages = messages;
        this.locale = locale;
    }

    /** Returns the answers to any form as they are displayed. The argument is not changed. */
    public ObjectNode shown(FormSchema form, ObjectNode answers) {
        String list = LISTS.get(form.id());
        if (list == null) {
            return answers;
        }
        ObjectNode shown = answers.deepCopy();
        for (JsonNode row : shown.path(list)) {
            if (row instanceof ObjectNode seat && form.id().equals(DESIGN)) {
                showDesigned(seat);
            } else if (row instanceof ObjectNode seat) {
                showFounded(seat);
            }
        }
        return shown;
    }

    /** The same for one answer, which may be the whole list or a cell. */
    JsonNode shown(FormSchema form, String path, JsonNode answer) {
        if (path.equals(LISTS.get(form.id()))) {
            return shown(form, JsonNodeFactory.instance.objectNode().set(path, answer))
                    .path(path);
        }
        if (!form.id().equals(DESIGN) || !answer.isString()) {
            return answer;
        }
        return switch (form.field(path).map(FormField::path).orElse("")) {
            case "advisorySeats.firm" -> JsonNodeFactory.instance.stringNode(firm(answer.stringValue()));
            case "advisorySeats.holder" -> JsonNodeFactory.instance.stringNode(holder(answer.stringValue()));
            default -> answer;
        };
    }

    /** Rewords a text that consists of a seat's firm, the separator and its person. */
    public String described(String seat) {
        int split = seat.lastIndexOf(SEPARATOR);
        if (split < 0) {
            return seat;
        }
        String firm = seat.substring(0, split);
        String holder = seat.substring(split + SEPARATOR.length());
        return isWhollyOpen(firm, holder) ? holder(holder) : firm(firm) + SEPARATOR + holder(holder);
    }

    private void showDesigned(ObjectNode seat) {
        String firm = seat.path("firm").asString("");
        String holder = seat.path("holder").asString("");
        if (isWhollyOpen(firm, holder)) {
            seat.put("firm", holder(holder)).remove(List.of("holder", "position"));
        } else if (placeholders.isOpenHolder(holder)) {
            seat.put("holder", holder(holder)).remove("position");
        } else if (placeholders.isOpenFirm(firm)) {
            seat.put("firm", firm(firm));
        }
    }

    private void showFounded(ObjectNode seat) {
        if (seat.path("designed").isString()) {
            seat.put("designed", described(seat.path("designed").stringValue()));
        }
        if (seat.path("holder").asString("").equals(LATER)) {
            seat.remove("post");
        }
    }

    private boolean isWhollyOpen(String firm, String holder) {
        return placeholders.isOpenFirm(firm) && placeholders.isOpenHolder(holder);
    }

    private String firm(String stored) {
        return placeholders.isOpenFirm(stored)
                ? messages.getMessage("creation.organisation.open-firm", null, locale)
                : stored;
    }

    private String holder(String stored) {
        return placeholders.isOpenHolder(stored)
                ? messages.getMessage("creation.organisation.open-seat", null, locale)
                : stored;
    }
}
