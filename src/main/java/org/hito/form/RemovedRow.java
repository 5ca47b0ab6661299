package org.hito.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A filled row that was removed on a page, and can be brought back. The page keeps the row's parameters under other names and
 * sends them with each request, so the server stores nothing.
 *
 * @param name what the user calls it; may be empty
 * @param isNew whether this request removed it
 */
public record RemovedRow(String id, String name, boolean isNew, MultiValueMap<String, String> parameters) {

    /** The ids of all rows at the time of the removal. */
    private static final String ORDER = "_order";

    /** The same, with the rows that were removed before and may come back first. */
    private static final String PLACES = "_places";

    /** The fields that referred to the row by its number, each as the id of its row, a dot and its name in that row. */
    private static final String REFERRERS = "_referrers";

    private static final int MOST_OFFERS = 10;
    private static final int LONGEST_NAME = 80;

    /** The rows that this and earlier requests of a page have removed from a list, and that it still lacks. */
    static List<RemovedRow> offered(ViewNode node, Map<String, List<String>> sent) {
        FormField list = node.field();
        String start = "_removed." + list.path() + ".";
        List<RemovedRow> offers = new ArrayList<>();
        for (String key : sent.keySet()) {
            String id = key.startsWith(start) ? key.substring(start.length()).replace("." + ORDER, "") : "";
            if (RowIds.isValid(id)) {
                offers.add(of(list, id, false, renamed(sent, prefix(list, id), prefix(list, id))));
            }
        }
        pressed("remove", list, sent)
                .flatMap(id -> removedNow(list, id, sent, offers))
                .ifPresent(row -> {
                    offers.removeIf(it -> it.id.equals(row.id));
                    offers.add(row);
                });
        offers.removeIf(it -> node.rows().stream().anyMatch(row -> row.rowId().equals(it.id)));
        return offers.subList(Math.max(0, offers.size() - MOST_OFFERS), offers.size());
    }

    private static Optional<RemovedRow> removedNow(
            FormField list, String id, Map<String, List<String>> sent, List<RemovedRow> earlier) {
        List<String> order = Stream.iterate(0, it -> it + 1)
                .map(it -> first(sent, RowIds.PARAMETER + list.path() + "[" + it + "]"))
                .takeWhile(RowIds::isValid)
                .toList();
        int index = order.indexOf(id);
        String prefix = prefix(list, id);
        MultiValueMap<String, String> kept = renamed(sent, list.path() + "[" + index + "].", prefix);
        if (index < 0 || EmptyRow.is(list.children(), new ParameterReader(kept, true).row(list, prefix))) {
            return Optional.empty();
        }
        kept.add(prefix + ORDER, String.join(" ", order));
        List<String> places = new ArrayList<>(order);
        for (int i = earlier.size() - 1; i >= 0; i--) {
            String other = earlier.get(i).id;
            if (!places.contains(other)) {
                places.add(indexAmong(places, list, other, sent), other);
            }
        }
        kept.add(prefix + PLACES, String.join(" ", places));
        for (FormField field : FormField.flatten(list.children())) {
            for (int i = 0; field.holdsRowNumbers() && i < order.size(); i++) {
                if (RowNumbers.mentions(first(sent, list.path() + "[" + i + "]." + field.key()), index + 1)) {
                    kept.add(prefix + REFERRERS, order.get(i) + "." + field.key());
                }
            }
        }
        return Optional.of(of(list, id, true, kept));
    }

    private static RemovedRow of(FormField list, String id, boolean isNew, MultiValueMap<String, String> kept) {
        String name = RowNames.field(list)
                .filter(it -> !it.isReference())
                .map(it -> first(kept, prefix(list, id) + it.key()).strip())
                .orElse("");
        return new RemovedRow(
                id, name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) + "…" : name, isNew, kept);
    }

    /**
     * If the pressed button asks for it, puts a row back in its place.
     *
     * @param reader reads the row whose parameters have a prefix
     */
    static void restore(
            FormField list, Map<String, List<String>> sent, ArrayNode rows, Function<String, ObjectNode> reader) {
        String id = pressed("restore", list, sent).orElse("");
        List<String> order = List.of(first(sent, prefix(list, id) + ORDER).split(" "));
        List<String> ids = RowIds.rows(rows).stream().map(RowIds::of).toList();
        if (!list.hasOwnRows()
                || !RowIds.isValid(id)
                || !order.contains(id)
                || ids.contains(id)
                || ids.size() >= RowRule.MAX_ROWS) {
            return;
        }
        Map<Integer, JsonNode> now = RowNumbers.of(rows);
        ObjectNode row = reader.apply(prefix(list, id)).put(RowIds.KEY, id);
        int index = indexAmong(ids, list, id, sent);
        // A required list shows a blank row in place of its last one.
        rows.removeIf(it ->
                ids.size() == 1 && !order.contains(RowIds.of(it)) && EmptyRow.is(list.children(), (ObjectNode) it));
        rows.insert(index, row);

        RowNumbers.follow(list, now, rows, now.values().stream());
        List<JsonNode> then = order.stream()
                .map(old -> rows.valueStream()
                        .filter(it -> RowIds.of(it).equals(old))
                        .findFirst()
                        .orElseGet(rows::objectNode))
                .toList();
        RowNumbers.follow(list, RowNumbers.of(then), rows, Stream.of(row));
        List<String> referrers = all(sent, prefix(list, id) + REFERRERS);
        rows.valueStream()
                .flatMap(it -> FieldSlot.in(list.children(), it))
                .filter(it ->
                        it.field().holdsRowNumbers() && referrers.contains(RowIds.of(it.holder()) + "." + it.name()))
                .forEach(it -> RowNumbers.add(it, index + 1));
    }

    /** A removed row's place is after the nearest of these rows that was before it. */
    private static int indexAmong(List<String> ids, FormField list, String id, Map<String, List<String>> sent) {
        return Stream.of(first(sent, prefix(list, id) + PLACES).split(" "))
                .takeWhile(it -> !it.equals(id))
                .filter(ids::contains)
                .reduce((earlier, later) -> later)
                .map(it -> ids.indexOf(it) + 1)
                .orElse(0);
    }

    private static Optional<String> pressed(String verb, FormField list, Map<String, List<String>> sent) {
        return RowAction.of(first(sent, HtmlFormDecoder.ACTION))
                .filter(it -> it.verb().equals(verb) && it.path().equals(list.path()))
                .map(RowAction::argument);
    }

    /** The parameters with one prefix, under another. */
    private static MultiValueMap<String, String> renamed(Map<String, List<String>> sent, String from, String to) {
        MultiValueMap<String, String> copy = new LinkedMultiValueMap<>();
        sent.keySet().stream()
                .filter(it -> it.startsWith(from))
                .forEach(it -> copy.addAll(to + it.substring(from.length()), all(sent, it)));
        all(sent, HtmlFormDecoder.SHOWN).stream()
                .filter(it -> it.startsWith(from))
                .forEach(it -> copy.add(HtmlFormDecoder.SHOWN, to + it.substring(from.length())));
        return copy;
    }

    private static String prefix(FormField list, String id) {
        return "_removed." + list.path() + "." + id + ".";
    }

    private static List<String> all(Map<String, List<String>> sent, String name) {
        return Objects.requireNonNullElse(sent.get(name), List.of());
    }

    private static String first(Map<String, List<String>> sent, String name) {
        return all(sent, name).stream().findFirst().orElse("");
    }
}
