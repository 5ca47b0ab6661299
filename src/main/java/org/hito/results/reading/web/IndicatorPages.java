package org.hito.results.reading.web;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.results.change.BaselineChange;
import org.hito.results.change.BaselineChanges;
import org.hito.results.change.IndicatorChanges;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.results.reading.IndicatorChart;
import org.hito.results.reading.IndicatorValueRow;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page of one indicator, with its status, chart and measurements. */
@Controller
@RequestMapping("/indicators/{id}")
class IndicatorPages {

    private final RateIndicators rateIndicators;
    private final Indicators indicators;
    private final BaselineChanges changes;
    private final RoundList rounds;
    private final Initiatives initiatives;
    private final People people;
    private final Documents documents;
    private final Commands commands;
    private final Lists lists;
    private final IndicatorChanges indicatorChanges;

    IndicatorPages(
            RateIndicators rateIndicators,
            Indicators indicators,
            BaselineChanges changes,
            RoundList rounds,
            Initiatives initiatives,
            People people,
            Documents documents,
            Commands commands,
            Lists lists,
            IndicatorChanges indicatorChanges) {
        this.rateIndicators = rateIndicators;
        this.indicators = indicators;
        this.changes = changes;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.people = people;
        this.documents = documents;
        this.commands = commands;
        this.lists = lists;
        this.indicatorChanges = indicatorChanges;
    }

    @GetMapping
    String indicator(@PathVariable String id, Model model) {
        Indicator indicator = seen(id);
        RatedIndicator read = rateIndicators.read(indicator);
        List<String> files = read.measurements().stream()
                .flatMap(it -> it.evidence().stream())
                .toList();
        model.addAttribute("it", indicator);
        model.addAttribute("read", read);
        model.addAttribute("chart", IndicatorChart.of(read));
        List<String> may = commands.may(indicator);
        model.addAttribute("may", may);
        Initiative initiative = initiatives.get(indicator.initiative());
        model.addAttribute("initiative", initiative.name());
        model.addAttribute("asks", initiative.status() == InitiativeStatus.OPERATING);
        model.addAttribute(
                "responsible",
                people.find(indicator.responsible())
                        .map(PersonView::displayName)
                        .orElse(""));
        model.addAttribute("files", names(indicator, files));
        model.addAttribute(
                "asked",
                changes.pending(indicator.id())
                        .map(BaselineChange::item)
                        .or(() -> indicatorChanges.pending(indicator))
                        .flatMap(rounds::last)
                        .filter(it -> it.end().status() != RoundStatus.WITHDRAWN)
                        .map(Round::id)
                        .orElse(null));
        values(read).writable(may.contains("measure")).addTo(model);
        return "results/indicator";
    }

    /** The export can be imported again, so it leaves the baselines out. */
    private RecordList<IndicatorValueRow> values(RatedIndicator read) {
        Indicator indicator = read.indicator();
        RecordList<IndicatorValueRow> list = lists.of("measurements", read.values());
        list.date("date", IndicatorValueRow::on)
                .filter()
                .note(it -> it.kind() == IndicatorValueRow.Kind.MEASURED
                        ? null
                        : ListExport.text("results.value." + it.kind()));
        Column<IndicatorValueRow> value = list.number("value", IndicatorValueRow::value);
        list.text("unit", it -> indicator.unit()).unsorted().below(value);
        list.text("source", IndicatorValueRow::source).drawnBy("results/indicator :: source");
        list.text("indicator", it -> indicator.name()).exportOnly();
        return list.records("measurement", indicator.initiative(), IndicatorValueRow::id)
                .editable(it -> it.id() == null ? null : "/records/measurement/" + it.id() + "/correct")
                .exportedRows(it -> it.id() != null);
    }

    private Map<String, String> names(Indicator indicator, List<String> files) {
        return documents.views(indicator.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
    }

    private Indicator seen(String id) {
        return indicators.visible(Ids.of(id, Indicators.NOT_FOUND));
    }
}
