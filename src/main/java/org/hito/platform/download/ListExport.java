package org.hito.platform.download;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.ui.Model;

/**
 * The rows and columns of a list on a page. A handler that offers one gets an export button from the layout, and answers {@code
 * ?export=xlsx} with a workbook that has a sheet for each offered list. The handler runs as usual, so its filter and permissions apply.
 */
public final class ListExport<T> {

    private static final String ATTRIBUTE = "listExports";

    private final String name;
    private final Supplier<Stream<T>> rows;
    private final Map<String, Function<T, ? extends @Nullable Object>> columns = new LinkedHashMap<>();

    private ListExport(String name, Supplier<Stream<T>> rows) {
        this.name = name;
        this.rows = rows;
    }

    /** @param name the sheet's title is {@code export.list.<name>} */
    public static <T> ListExport<T> offer(Model model, String name, Collection<T> rows) {
        return of(name, rows).addTo(model);
    }

    /** A list that has a download route of its own. */
    public static <T> ListExport<T> of(String name, Collection<T> rows) {
        return new ListExport<>(name, rows::stream);
    }

    /** @param page reads the page after a cursor; it is called only for an export */
    public static <T> ListExport<T> offer(Model model, String name, Function<@Nullable String, PageOf<T>> page) {
        return new ListExport<>(name, () -> PageOf.all(page)).addTo(model);
    }

    private ListExport<T> addTo(Model model) {
        List<ListExport<?>> all = new ArrayList<>(offeredIn(model.asMap()));
        all.add(this);
        model.addAttribute(ATTRIBUTE, all);
        return this;
    }

    /**
     * Numbers, dates, times and links ({@code URI}) keep their type. Booleans, enums and {@link #text} are translated, and collections are joined.
     *
     * @param heading its text is {@code export.column.<heading>}
     */
    public ListExport<T> column(String heading, Function<T, ? extends @Nullable Object> value) {
        columns.put("export.column." + heading, value);
        return this;
    }

    /** A column with a property of a part that may be absent. */
    public <P> ListExport<T> column(
            String heading, Function<T, @Nullable P> part, Function<P, ? extends @Nullable Object> value) {
        return column(
                heading, row -> Optional.ofNullable(part.apply(row)).map(value).orElse(null));
    }

    /** A cell with the first of these message keys that exists. */
    public static MessageSourceResolvable text(String... keys) {
        return new DefaultMessageSourceResolvable(keys);
    }

    /** The text of a cell: messages, constants and booleans are translated, and collections are joined. */
    public static String translate(Object value, MessageSource texts, Locale locale) {
        if (value instanceof MessageSourceResolvable message) {
            return texts.getMessage(message, locale);
        }
        if (value instanceof Enum<?> constant) {
            String type = constant.getDeclaringClass().getSimpleName();
            return texts.getMessage(text(type + "." + constant.name(), "status." + constant.name()), locale);
        }
        if (value instanceof Boolean yes) {
            return texts.getMessage(text(yes ? "export.yes" : "export.no"), locale);
        }
        if (value instanceof Collection<?> several) {
            return several.stream().map(it -> translate(it, texts, locale)).collect(Collectors.joining("; "));
        }
        return value.toString();
    }

    public static boolean isRequested(HttpServletRequest request) {
        return "GET".equals(request.getMethod()) && "xlsx".equals(request.getParameter("export"));
    }

    @SuppressWarnings("unchecked")
    public static List<ListExport<?>> offeredIn(Map<String, ?> model) {
        Object offered = model.get(ATTRIBUTE);
        return offered == null ? List.of() : (List<ListExport<?>>) offered;
    }

    public MessageSourceResolvable title() {
        return text("export.list." + name);
    }

    public List<MessageSourceResolvable> headings() {
        return columns.keySet().stream().map(ListExport::text).toList();
    }

    public Stream<List<@Nullable Object>> cells() {
        return rows.get()
                .map(row -> columns.values().stream()
                        .<@Nullable Object>map(column -> column.apply(row))
                        .toList());
    }
}
