package org.hito.assurance.overview.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.ImportBatches;
import org.hito.assurance.overview.LoggedEvents;
import org.hito.assurance.overview.LoggedEvents.LoggedEvent;
import org.hito.assurance.overview.LoggedEvents.Selection;
import org.hito.finance.ledger.ImportedMoney;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Lists for auditors who imported which file, and what it brought. */
@Controller
class ImportListPage {

    private record Row(
            LoggedEvent event, List<ImportBatches.Count> counts, List<ImportedMoney.Sum> sums, boolean annulled) {}

    private final LoggedEvents events;
    private final ImportBatches batches;
    private final ImportedMoney money;
    private final Lists lists;

    ImportListPage(LoggedEvents events, ImportBatches batches, ImportedMoney money, Lists lists) {
        this.events = events;
        this.batches = batches;
        this.money = money;
        this.lists = lists;
    }

    @GetMapping("/audit/imports")
    String page(Model model) {
        RecordList<Row> list = lists.of("imports", events.of(Selection.IMPORTS).with(it -> rows(events.load(it))));
        var file = list.text(
                        "file",
                        it -> it.event.entry().text("file").isEmpty()
                                ? ListExport.text("imports.pasted")
                                : it.event.entry().text("file"))
                .link(it -> it.event.described().path())
                .note(it -> it.annulled ? ListExport.text("imports.annulled") : null);
        list.text(
                        "kind",
                        it -> ListExport.text(
                                "import.kind." + it.event.entry().text("importKind"), "record-type.import"))
                .below(file);
        list.text("sha256", it -> it.event.entry().text("sha256")).below(file);
        var records = list.text(
                "records",
                it -> it.counts.stream()
                        .map(count -> message(
                                "imports.count",
                                ListExport.text("record-type." + count.type()),
                                count.created(),
                                count.replaced()))
                        .toList());
        list.text(
                        "totals",
                        it -> it.sums.stream()
                                .map(sum -> message("imports.sum." + sum.kind(), sum.amount(), sum.currency()))
                                .toList())
                .below(records);
        list.flag("annulled", Row::annulled).exportOnly();
        EventColumns.add(list, Row::event);
        list.empty("imports.none").addTo(model);
        model.addAttribute("lead", "imports.lead");
        return "fragments/list-page";
    }

    private static MessageSourceResolvable message(String key, Object... arguments) {
        return new DefaultMessageSourceResolvable(new String[] {key}, arguments);
    }

    private List<Row> rows(List<LoggedEvent> page) {
        List<UUID> ids = page.stream().flatMap(it -> batch(it).stream()).toList();
        Map<UUID, List<ImportBatches.Count>> counts = batches.counts(ids);
        Map<UUID, List<ImportedMoney.Sum>> sums = money.of(ids);
        Set<UUID> annulled = batches.annulled(ids);
        return page.stream()
                .map(it -> new Row(
                        it,
                        batch(it).map(counts::get).orElse(List.of()),
                        batch(it).map(sums::get).orElse(List.of()),
                        batch(it).filter(annulled::contains).isPresent()))
                .toList();
    }

    private static Optional<UUID> batch(LoggedEvent event) {
        return Ids.find(event.entry().text("batch"));
    }
}
