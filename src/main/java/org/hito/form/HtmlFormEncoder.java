package org.hito.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the rows of a list as the parameters that its page would send. It is the reverse of {@link HtmlFormDecoder#rows}. */
public final class HtmlFormEncoder {

    private HtmlFormEncoder() {}

    /** Replaces the list's rows. Blank ones are dropped, unless the list has no others, or a fixed length. */
    public static void replace(FormField list, JsonNode rows, MultiValueMap<String, String> params, Locale locale) {
        String prefix = list.path() + "[";
        params.keySet()
                .removeIf(it -> Stream.of("", RowIds.PARAMETER, ParameterReader.POSITION)
                        .anyMatch(kind -> it.startsWith(kind + prefix)));
        List<String> shown = new ArrayList<>(params.getOrDefault(HtmlFormDecoder.SHOWN, List.of()));
        shown.removeIf(it -> it.startsWith(prefix));
        shown.add(list.path());
        int index = 0;
        List<ObjectNode> filled = filled(list, rows);
        for (ObjectNode row : list.hasOwnRows() && !filled.isEmpty() ? filled : RowIds.rows(rows)) {
            String name = prefix + index++ + "]";
            shown.add(name);
            params.set(RowIds.PARAMETER + name, RowIds.of(row));
            FieldSlot.in(list.children(), row)
                    .filter(it ->
                            !it.field().type().isContainer() && !it.field().readonly())
                    .filter(it -> !it.value().isMissingNode())
                    .forEach(it -> params.put(name + "." + it.name(), texts(it.value(), locale)));
        }
        params.put(HtmlFormDecoder.SHOWN, shown);
    }

    /** The rows that are not blank. */
    public static List<ObjectNode> filled(FormField list, JsonNode rows) {
        return RowIds.rows(rows).stream()
                .filter(it -> !EmptyRow.is(list.children(), it))
                .toList();
    }

    private static List<String> texts(JsonNode value, Locale locale) {
        if (value.isArray()) {
            return value.valueStream().map(it -> it.asString("")).toList();
        }
        return List.of(value.isNumber() ? FormValueFormatter.editable(value, locale) : value.asString(""));
    }
}
