package org.hito.operation.year.web;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.schedule.DateMoves;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.planning.ImportedPlans;
import org.hito.operation.year.query.ReadYear;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The read-only pages of an initiative's operating years: the running one in full, with links to the others. */
@Controller
class YearPages {

    private final VisibleYears years;
    private final ReadYear read;
    private final RateIndicators indicators;
    private final ConditionList conditions;
    private final InitiativeFrames frames;

    private final ImportedPlans importedPlans;
    private final DateMoves dateMoves;
    private final YearControls controls;
    private final OperatingYearRepository repository;

    YearPages(
            VisibleYears years,
            ReadYear read,
            RateIndicators indicators,
            ConditionList conditions,
            InitiativeFrames frames,
            ImportedPlans importedPlans,
            DateMoves dateMoves,
            OperatingYearRepository repository,
            YearControls controls) {
        this.years = years;
        this.read = read;
        this.indicators = indicators;
        this.conditions = conditions;
        this.frames = frames;

        this.importedPlans = importedPlans;
        this.dateMoves = dateMoves;
        this.repository = repository;
        this.controls = controls;
    }

    @GetMapping("/initiatives/{id}/years")
    String newest(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<OperatingYear> all = years.of(initiative);
        if (all.isEmpty()) {
            model.addAttribute("initiative", frames.of(initiative));
            return "operation/no-year";
        }
        return show(initiative, all, repository.running(initiative).orElse(all.get(0)), model);
    }

    @GetMapping("/initiatives/{id}/years/{year}")
    String one(@PathVariable String id, @PathVariable int year, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return show(initiative, years.of(initiative), years.of(initiative, year), model);
    }

    private String show(UUID initiative, List<OperatingYear> all, OperatingYear operatingYear, Model model) {
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("all", all);
        model.addAttribute("year", operatingYear);
        model.addAttribute("approver", importedPlans.approver(operatingYear).orElse(null));
        YearView view = read.of(operatingYear);
        model.addAttribute("view", view);
        List<RatedIndicator> measured =
                operatingYear.status() == YearStatus.CLOSED ? List.of() : indicators.of(initiative);
        model.addAttribute("indicators", measured);
        model.addAttribute(
                "onCourse",
                measured.stream()
                        .filter(it -> it.reading() == Reading.ON_COURSE)
                        .count());
        controls.addTo(model, operatingYear);
        model.addAttribute("dateMoves", dateMoves.in(initiative));
        List<YearDocument> documents = years.documents(operatingYear);
        model.addAttribute("papers", documents);
        controls.addPlanningTo(model, operatingYear, documents);
        model.addAttribute("conditions", conditions(initiative, documents));

        ListExport.offer(model, "actions", view.actions())
                .column("name", it -> it.name())
                .column("axis", it -> it.axis())
                .column("deliverable", it -> it.deliverable())
                .column("owner", it -> it.owner())
                .column("start", it -> it.start())
                .column("end", it -> it.end())
                .column("budget", it -> it.money())
                .column("progress", it -> it.progress())
                .column("status", it -> ListExport.text("export.action." + it.status()))
                .column("notes", it -> it.note());
        return "operation/year";
    }

    /** The conditions attached to the approval of the plan or report, as far as the reader may see them. */
    private List<TrackedCondition> conditions(UUID initiative, List<YearDocument> documents) {
        Set<UUID> items = documents.stream()
                .map(YearDocument::item)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        return items.isEmpty()
                ? List.of()
                : PageOf.all(after -> conditions.page(
                                new ConditionList.Filter(initiative, null, false), after, PageLimit.MAX))
                        .filter(it -> items.contains(it.item()))
                        .toList();
    }

    @GetMapping("/initiatives/{id}/years/{year}/papers/{number}")
    String paper(@PathVariable String id, @PathVariable int year, @PathVariable int number, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        VisibleYears.FrozenDocument frozenDocument = years.document(initiative, year, number);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("frozen", frozenDocument);
        model.addAttribute("title", years.title(frozenDocument));
        model.addAttribute("view", frozenDocument.year());
        return "operation/paper";
    }
}
