package org.hito.results.reading.web;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.PlainName;
import org.hito.results.design.EvaluationDesigns;
import org.hito.results.indicator.DefineIndicator;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.IndicatorSubject;
import org.hito.results.reading.PlannedIndicators;
import org.hito.results.reading.ReadIndicator;
import org.hito.results.reading.ReadIndicators;
import org.hito.results.reading.Reading;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What an initiative achieves and how its cluster does, and the form for one more indicator. */
@Controller
@RequestMapping("/initiatives/{id}/results")
class ResultsPages {

    private final ReadIndicators reading;
    private final PlannedIndicators planned;
    private final DefineIndicator define;
    private final EvaluationDesigns designs;
    private final TeamAccess team;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final StartFormPage page;

    ResultsPages(
            ReadIndicators reading,
            PlannedIndicators planned,
            DefineIndicator define,
            EvaluationDesigns designs,
            TeamAccess team,
            InitiativeAccess access,
            InitiativeFrames frames,
            StartFormPage page) {
        this.reading = reading;
        this.planned = planned;
        this.define = define;
        this.designs = designs;
        this.team = team;
        this.access = access;
        this.frames = frames;
        this.page = page;
    }

    /** The two evaluations stand apart. */
    record Part(IndicatorSubject subject, List<ReadIndicator> indicators) {

        Part {
            indicators = indicators.stream()
                    .filter(it -> it.indicator().subject() == subject)
                    .toList();
        }
    }

    @GetMapping
    String results(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        List<ReadIndicator> all = reading.of(initiative.id());
        model.addAttribute("shown", frames.of(initiative));
        boolean recorded = team.records(initiative);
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
        return "results/results";
    }

    /** What is to tell whether the plan was of use and nobody measures yet. */
    private List<String> undefined(UUID initiative, List<ReadIndicator> all) {
        Set<String> defined =
                all.stream().map(it -> PlainName.of(it.indicator().name())).collect(Collectors.toSet());
        return planned.of(initiative).stream()
                .filter(it -> !defined.contains(PlainName.of(it)))
                .toList();
    }

    @GetMapping("/new")
    String blank(@PathVariable String id, @RequestParam(required = false) @Nullable String name, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(around(initiative), define.handed(initiative, name), model);
    }

    @PostMapping("/new")
    String define(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(around(initiative), define.handed(initiative), request, model, data -> {
            Indicator made = define.submitted(initiative, data);
            flash.addFlashAttribute("notice", "results.defined");
            return "redirect:/indicators/" + made.id();
        });
    }

    @PostMapping("/new/fields")
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.fields(around(initiative), define.handed(initiative), params, model);
    }

    private Around around(UUID id) {
        Initiative initiative = access.visible(id);
        String path = "/initiatives/" + id + "/results";
        return new Around(
                "results.define",
                "results.define.lead",
                "results.define.do",
                initiative.name(),
                path + "/new",
                true,
                new Around.Crumb(path, initiative.name()),
                id);
    }
}
