package org.hito.council.session.agenda;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.command.Target;
import org.jspecify.annotations.Nullable;

/**
 * One row of the page that arranges an agenda, as it was typed.
 *
 * @param secret null if the page does not offer secret votes
 */
public record AgendaRowInput(
        int number,
        @Nullable String presenter,
        @Nullable String minutes,
        @Nullable Boolean secret) {

    /** The rows in the order of the page. */
    public static List<AgendaRowInput> all(Target target) {
        List<String> points = values(target, "point");
        boolean offersSecret = Boolean.parseBoolean(target.parameter("ballots"));
        return IntStream.range(0, points.size())
                .mapToObj(row -> new AgendaRowInput(
                        integer(points.get(row)),
                        value(target, "presenter", row),
                        value(target, "minutes", row),
                        offersSecret ? values(target, "secret").contains(points.get(row)) : null))
                .toList();
    }

    AgendaOrderRequest.SlotRequest parse() {
        return new AgendaOrderRequest.SlotRequest(
                number, presenter, minutes == null || minutes.isBlank() ? null : integer(minutes), secret);
    }

    /** Text that is not a number becomes a value that validation rejects as too large. */
    private static int integer(String typed) {
        return typed.strip().matches("[0-9]{1,6}") ? Integer.parseInt(typed.strip()) : Integer.MAX_VALUE;
    }

    /** A field is named after its point. Without that suffix, values are matched to the points by position. */
    private static @Nullable String value(Target target, String name, int row) {
        List<String> all = values(target, name);
        return row < all.size()
                ? all.get(row)
                : target.parameter(name + "-" + values(target, "point").get(row));
    }

    private static List<String> values(Target target, String name) {
        return target.parameters().getOrDefault(name, List.of());
    }
}
