package org.hito.platform.list;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.list.ListQuery.Comparison;
import org.hito.platform.list.ListQuery.Condition;
import org.hito.platform.list.ListQuery.Sort;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Reads the order and the filters of a list from the URL, and builds the form that changes them. */
final class ListFilters<T> {

    private static final String FROM = "from";
    private static final String TO = "to";

    private final RecordList<T> list;
    private final ListParameters url;
    private final ListFormat format;

    ListFilters(RecordList<T> list, ListParameters url, ListFormat format) {
        this.list = list;
        this.url = url;
        this.format = format;
    }

    ListQuery<T> query(ZoneId zone) {
        List<Condition<T>> conditions = new ArrayList<>();
        for (Column<T> column : list.columns) {
            if (column.filter != null && column.type.isTemporal()) {
                day(FROM).ifPresent(it -> conditions.add(bound(column, Comparison.AT_LEAST, it, zone)));
                day(TO).ifPresent(it -> conditions.add(bound(column, Comparison.LESS, it.plusDays(1), zone)));
            } else if (column.filter != null && !url.own(column.filter).isEmpty()) {
                conditions.add(new Condition<>(column, Comparison.EQUAL, choice(column, column.filter)));
            }
        }
        String search = isSearchable() ? url.own(ListParameters.SEARCH) : "";
        return new ListQuery<>(list.columns, sort(), conditions, search, format::text);
    }

    private @Nullable Sort<T> sort() {
        String requestedSort = url.own(ListParameters.SORT);
        if (requestedSort.isEmpty()) {
            return list.source.defaultSort(list.columns);
        }
        return sorts().filter(it -> it.parameter().equals(requestedSort))
                .findFirst()
                .orElseThrow(() -> invalid(ListParameters.SORT, sorts().map(Sort::parameter)));
    }

    private Stream<Sort<T>> sorts() {
        return list.columns.stream()
                .filter(list::canSort)
                .flatMap(it -> Stream.of(new Sort<>(it, false), new Sort<>(it, true)));
    }

    private Optional<LocalDate> day(String parameter) {
        try {
            return Optional.of(url.own(parameter)).filter(it -> !it.isEmpty()).map(LocalDate::parse);
        } catch (DateTimeParseException notADate) {
            throw new BadInput("problem.list-date", url.name(parameter));
        }
    }

    private Condition<T> bound(Column<T> column, Comparison comparison, LocalDate day, ZoneId zone) {
        return column.type == ColumnType.DATE
                ? new Condition<>(column, comparison, day)
                : new Condition<>(column, comparison, day.atStartOfDay(zone).toInstant());
    }

    private Comparable<?> choice(Column<T> column, String parameter) {
        return choices(column).stream()
                .filter(it -> code(it).equals(url.own(parameter)))
                .findFirst()
                .orElseThrow(() -> invalid(parameter, choices(column).stream().map(ListFilters::code)));
    }

    private static List<Comparable<?>> choices(Column<?> column) {
        return column.type == ColumnType.FLAG ? List.of(true, false) : List.copyOf(column.constants);
    }

    private static String code(Object choice) {
        return choice instanceof Enum<?> constant ? constant.name() : choice.toString();
    }

    private BadInput invalid(String parameter, Stream<String> allowed) {
        return new BadInput("problem.list-choice", url.name(parameter), allowed.collect(Collectors.joining(", ")));
    }

    private boolean isSearchable() {
        return list.columns.stream().anyMatch(it -> it.searched);
    }

    ListView.Form form() {
        return form(filters(), sorts().findAny().isPresent());
    }

    ListView.Form formWithoutColumns() {
        return form(list.pageFilters, false);
    }

    private ListView.Form form(List<PageFilter> filters, boolean sortable) {
        List<ListView.Field> fields =
                new ArrayList<>(filters.stream().map(this::field).toList());
        int active = (int) fields.stream().filter(ListFilters::isSet).count();
        List<String> cleared =
                new ArrayList<>(fields.stream().map(ListView.Field::name).toList());
        cleared.add(url.name(ListParameters.AFTER));
        cleared.add(url.name(ListParameters.TOTALS));
        String clearPath = url.without(cleared);
        if (sortable) {
            fields.add(sortField());
            cleared.add(url.name(ListParameters.SORT));
        }
        return new ListView.Form(
                fields,
                url.kept(cleared),
                active,
                url.path(),
                clearPath,
                sortable && sorts().allMatch(it -> it.column().hasOwnCell()));
    }

    private static boolean isSet(ListView.Field field) {
        return field.control().equals("checkbox")
                ? field.value().equals("true")
                : !field.value().isEmpty();
    }

    private List<PageFilter> filters() {
        List<PageFilter> filters = new ArrayList<>();
        if (isSearchable()) {
            filters.add(PageFilter.search(url.name(ListParameters.SEARCH), "list.search"));
        }
        filters.addAll(list.pageFilters);
        for (Column<T> column : list.columns) {
            if (column.filter != null && column.type.isTemporal()) {
                filters.add(PageFilter.date(url.name(FROM), "list.from"));
                filters.add(PageFilter.date(url.name(TO), "list.to"));
            } else if (column.filter != null) {
                List<PageFilter.Option> options = choices(column).stream()
                        .map(it -> new PageFilter.Option(
                                code(it), it instanceof Enum<?> constant ? column.label(constant) : it))
                        .toList();
                filters.add(PageFilter.select(url.name(column.filter), column.heading, options));
            }
        }
        return filters;
    }

    private ListView.Field field(PageFilter filter) {
        List<ListView.Option> options = new ArrayList<>();
        options.add(new ListView.Option("", format.message("list.any")));
        filter.options().forEach(it -> options.add(new ListView.Option(it.value(), format.text(it.label()))));
        return new ListView.Field(
                filter.parameter(),
                filter.control() == PageFilter.Control.HIDDEN ? "" : format.message(filter.label()),
                filter.control().name().toLowerCase(Locale.ROOT),
                url.value(filter.parameter()),
                options);
    }

    /** A phone shows no column headings, and a column below another one has none. */
    private ListView.Field sortField() {
        List<ListView.Option> options = new ArrayList<>();
        options.add(new ListView.Option("", format.message("list.sort.default")));
        sorts().forEach(it -> options.add(new ListView.Option(
                it.parameter(),
                format.message(
                        it.descending() ? "list.sort.descending" : "list.sort.ascending",
                        format.message(it.column().heading)))));
        return new ListView.Field(
                url.name(ListParameters.SORT),
                format.message("list.sort"),
                "select",
                url.own(ListParameters.SORT),
                options);
    }
}
