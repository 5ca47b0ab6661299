package org.hito.firms.abroad.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.abroad.MarketStage;
import org.hito.firms.abroad.MarketStep;
import org.hito.firms.abroad.Markets;
import org.hito.firms.abroad.RecordMarketStep;
import org.hito.initiative.InitiativeFrame;
import org.hito.initiative.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.hito.workflow.task.StartFormPage.Around.Crumb;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Firms of an initiative by market abroad, as a picture and a table, and the form that records a step. */
@Controller
@RequestMapping("/initiatives/{id}/markets")
class MarketPages {

    private final Markets markets;
    private final RecordMarketStep record;
    private final InitiativeFrames frames;
    private final StartFormPage page;

    MarketPages(Markets markets, RecordMarketStep record, InitiativeFrames frames, StartFormPage page) {
        this.markets = markets;
        this.record = record;
        this.frames = frames;
        this.page = page;
    }

    /**
     * One market.
     *
     * @param stages in the order of the way, each with the firms that stand there
     */
    record Market(String name, List<Stage> stages) {

        int firms() {
            return stages.stream().mapToInt(it -> it.firms().size()).sum();
        }
    }

    record Stage(MarketStage stage, List<MarketStep> firms) {}

    @GetMapping
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<MarketStep> steps = markets.steps(initiative);
        List<MarketStep> standing = Markets.standing(steps);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("records", markets.records(initiative));
        model.addAttribute("stages", MarketStage.values());
        model.addAttribute("markets", byMarket(standing));
        model.addAttribute(
                "standing",
                standing.stream()
                        .sorted(Comparator.comparing(
                                        (MarketStep it) -> it.firm().name())
                                .thenComparing(MarketStep::marketName))
                        .toList());
        return "business/markets";
    }

    /** Where most firms are comes first. */
    private static List<Market> byMarket(List<MarketStep> standing) {
        Map<String, List<MarketStep>> found = standing.stream().collect(Collectors.groupingBy(MarketStep::marketName));
        return found.entrySet().stream()
                .map(it -> new Market(
                        it.getKey(),
                        Stream.of(MarketStage.values())
                                .map(stage -> new Stage(
                                        stage,
                                        it.getValue().stream()
                                                .filter(step -> step.stage() == stage)
                                                .toList()))
                                .toList()))
                .sorted(Comparator.comparing((Market it) -> -it.firms()).thenComparing(Market::name))
                .toList();
    }

    /** @param firm about which the form is */
    @GetMapping("/new")
    String blank(@PathVariable String id, @RequestParam(required = false) @Nullable String firm, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        return page.blank(recording(initiative), record.handed(initiative, firm), model);
    }

    @PostMapping("/new")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        return page.sent(recording(initiative), record.handed(initiative, null), request, model, data -> {
            record.submitted(initiative, data);
            flash.addFlashAttribute("notice", "business.abroad.recorded");
            return "redirect:/initiatives/" + initiative + "/markets";
        });
    }

    private Around recording(UUID id) {
        InitiativeFrame initiative = frames.of(id);
        String back = initiative.path() + "/markets";
        return new Around(
                "business.abroad.record",
                null,
                "business.abroad.record.do",
                initiative.name(),
                back + "/new",
                false,
                new Crumb(back, initiative.name()),
                null);
    }
}
