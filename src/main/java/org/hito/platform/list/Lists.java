package org.hito.platform.list;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Creates the lists of a page. A handler declares the columns once, and gets sorting, filters, search, totals, paging and the export.
 *
 * <pre>{@code
 * RecordList<Need> list = lists.of("needs", needs.source(initiative));
 * list.text("description", Need::what).sql("what").searched();
 * list.date("date", Need::saidOn).sql("said_on").filter();
 * list.addTo(model);
 * }</pre>
 */
@Component
public class Lists {

    /** An order without an index is sorted again for each batch, so batches are large. */
    private static final int EXPORT_BATCH = 5_000;

    private final HttpServletRequest request;
    private final ListFormat format;
    private final CommunityProfile community;
    private final ObjectProvider<ListedRecords> records;

    Lists(
            HttpServletRequest request,
            ListFormat format,
            CommunityProfile community,
            ObjectProvider<ListedRecords> records) {
        this.request = request;
        this.format = format;
        this.community = community;
        this.records = records;
    }

    /** @param name the title of its export is {@code export.list.<name>} */
    public <T> RecordList<T> of(String name, ListSource<T> source) {
        return new RecordList<>(this, name, source);
    }

    /** A short list that is loaded as a whole, in its default order. */
    public <T> RecordList<T> of(String name, Collection<T> rows) {
        return of(name, new MemorySource<>(rows));
    }

    /** A value as a cell shows it. */
    public String text(Object value) {
        return format.text(value);
    }

    <T> ListView<T> read(RecordList<T> list, Model model) {
        ListParameters url = new ListParameters(request, list.prefix, list.presets);
        ListFilters<T> filters = new ListFilters<>(list, url, format);
        ListQuery<T> query = filters.query(community.zone());
        if (list.exported) {
            offerExport(list, query, model);
        }
        String after = url.own(ListParameters.AFTER);
        PageOf<T> page = list.source.page(query, after, list.source.pageSize());
        String next = page.next();
        ListSummary summary = after.isEmpty() && next == null
                ? ListSummary.of(page.items(), query)
                : list.source.summary(query, url.own(ListParameters.TOTALS).equals("true"));
        String recordPages = recordPages(list.recordType);
        List<ListView.Action> actions = actions(list, recordPages);
        ListTable<T> table = new ListTable<>(list, format);
        List<ListView.Row<T>> rows = page.items().stream()
                .map(it -> table.row(it, recordPages, !actions.isEmpty()))
                .toList();
        VisibleRows.add(list, rows);
        return new ListView<>(
                "list-" + list.name,
                format.message(list.caption),
                table.headings(query.sort(), url),
                rows,
                groups(query.sort() == null ? list.group : null, rows),
                filters.form(),
                format.message(summary.complete() ? "list.count" : "list.count.more", summary.count()),
                totals(query, summary),
                summary.complete() ? null : url.with(ListParameters.TOTALS, "true"),
                next == null ? null : url.with(ListParameters.AFTER, next),
                after.isEmpty() ? null : url.without(List.of(url.name(ListParameters.AFTER))),
                annulledPath(list.recordType),
                url.without(List.of()),
                rows.stream().anyMatch(it -> it.id() != null) ? actions : List.of(),
                list.empty);
    }

    <T> ListView.Filters filters(RecordList<T> list, Model model) {
        ListFilters<T> filters =
                new ListFilters<>(list, new ListParameters(request, list.prefix, list.presets), format);
        if (list.exported) {
            offerExport(list, filters.query(community.zone()), model);
        }
        return new ListView.Filters("list-" + list.name, format.message(list.caption), filters.formWithoutColumns());
    }

    private <T> List<ListView.Group<T>> groups(@Nullable Function<T, String> headingKey, List<ListView.Row<T>> rows) {
        if (headingKey == null) {
            return List.of(new ListView.Group<>(null, rows));
        }
        Map<String, List<ListView.Row<T>>> byKey = rows.stream()
                .collect(Collectors.groupingBy(
                        it -> headingKey.apply(it.item()), LinkedHashMap::new, Collectors.toList()));
        return byKey.entrySet().stream()
                .map(it -> new ListView.Group<>(format.message(it.getKey()), it.getValue()))
                .toList();
    }

    private static <T> void offerExport(RecordList<T> list, ListQuery<T> query, Model model) {
        ListExport<T> export = ListExport.offer(
                model,
                list.name,
                next -> list.source
                        .page(query, next, EXPORT_BATCH)
                        .with(rows -> rows.stream().filter(list.exportedRows).toList()));
        list.columns.stream().filter(it -> it.exported).forEach(it -> export.column(it.name, it::shown));
    }

    private <T> List<ListView.Total> totals(ListQuery<T> query, ListSummary summary) {
        List<ListView.Total> totals = new ArrayList<>();
        for (Column<T> column : query.totalled()) {
            List<String> amounts = summary.totals().getOrDefault(column.name, Map.of()).entrySet().stream()
                    .map(it -> format.amount(it.getValue(), it.getKey()))
                    .toList();
            if (!amounts.isEmpty()) {
                totals.add(new ListView.Total(format.message(column.heading), amounts));
            }
        }
        return totals;
    }

    /** The past is read-only. */
    private List<ListView.Action> actions(RecordList<?> list, @Nullable String recordPages) {
        List<ListView.Action> actions = new ArrayList<>();
        if (list.writable && AsOfTime.read() == null) {
            list.actions.forEach(
                    it -> actions.add(new ListView.Action(format.message(it.label()), it.path(), it.post())));
            if (recordPages != null) {
                actions.add(new ListView.Action(format.message("list.annul"), recordPages + "annul", false));
            }
        }
        return actions;
    }

    private @Nullable String recordPages(RecordList.@Nullable RecordType type) {
        return type != null && records.stream().anyMatch(it -> it.offers(type.name(), type.initiative()))
                ? "/records/" + type.name() + "/"
                : null;
    }

    private @Nullable String annulledPath(RecordList.@Nullable RecordType type) {
        UUID initiative = type == null ? null : type.initiative();
        if (type == null || initiative == null) {
            return null;
        }
        return records.stream().anyMatch(it -> it.showsAnnulled(type.name(), initiative))
                ? "/initiatives/" + initiative + "/annulled?type=" + type.name()
                : null;
    }
}
