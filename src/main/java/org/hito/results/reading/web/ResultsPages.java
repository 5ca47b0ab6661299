package org.hito.results.reading.web;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.text.NameNormaliser;
import org.hito.results.design.EvaluationDesigns;
import org.hito.results.indicator.DefineIndicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.reading.PlannedIndicators;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the indicators of an initiative and of its cluster. */
@Controller
@RequestMapping("/initiatives/{id}/results")
class ResultsPages {

    private final RateIndicators rateIndicators;
    private final PlannedIndicators planned;
    private final EvaluationDesigns designs;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Commands commands;

    ResultsPages(
            RateIndicators rateIndicators,
            PlannedIndicators planned,
            EvaluationDesigns designs,
            InitiativeAccess access,
            InitiativeFrames frames,
            Commands commands) {
        this.rateIndicators = rateIndicators;
        this.planned = planned;
        this.designs = designs;
        this.access = access;
        this.frames = frames;
        this.commands = commands;
    }

    /** The indicators of either the initiative or the cluster, which are shown separately. */
    record Part(IndicatorSubject subject, List<RatedIndicator> indicators) {

        Part {
            indicators = indicators.stream()
                    .filter(it -> it.indicator().subject() == subject)
                    .toList();
        }
    }

    @GetMapping
    String results(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<RatedIndicator> all = rateIndicators.of(initiative.id());
        model.addAttribute("shown", frames.of(initiative));
        boolean recorded = commands.permits(DefineIndicator.class, initiative);
        model.addAttribute("recorded", recorded);
        model.addAttribute("design", designs.last(initiative.id()).orElse(null));
        model.addAttribute("undefined", recorded ? undefined(initiative.id(), all) : List.of());
        model.addAttribute(
                "parts",
                Arrays.stream(IndicatorSubject.values())
                        .map(it -> new Part(it, all))
                        .toList());
        model.addAttribute("total", all.size());
        model.addAttribute(
                "onCourse",
                all.stream().filter(it -> it.reading() == Reading.ON_COURSE).count());
        ListExport.offer(model, "indicators", all)
                .column("name", it -> it.indicator().name())
                .column("unit", it -> it.indicator().unit())
                .column("baseline", it -> it.indicator().baseline(), it -> it.value())
                .column("latest", it -> it.last(), it -> it.value())
                .column("date", it -> it.last(), it -> it.on())
                .column("expected", it -> it.expected())
                .column("status", it -> it.reading())
                .column("next-measurement", it -> it.due());
        return "results/results";
    }

    /** Returns the indicators that the plan names but that are not defined yet. */
    private List<String> undefined(UUID initiative, List<RatedIndicator> all) {
        Set<String> defined =
                all.stream().map(it -> NameNormaliser.of(it.indicator().name())).collect(Collectors.toSet());
        return planned.of(initiative).stream()
                .filter(it -> !defined.contains(NameNormaliser.of(it)))
                .toList();
    }
}
