package org.hito.firms.market.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.firms.market.MarketStage;
import org.hito.firms.market.MarketStep;
import org.hito.firms.market.Markets;
import org.hito.firms.market.RecordMarketStep;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows an initiative's firms by foreign market, as a chart and a table. */
@Controller
@RequestMapping("/initiatives/{id}/markets")
class MarketPages {

    private final Markets markets;
    private final InitiativeFrames frames;
    private final InitiativeAccess access;
    private final Commands commands;
    private final Lists lists;

    MarketPages(Markets markets, InitiativeFrames frames, InitiativeAccess access, Commands commands, Lists lists) {
        this.markets = markets;
        this.frames = frames;
        this.access = access;
        this.commands = commands;
        this.lists = lists;
    }

    /**
     * One market.
     *
     * @param stages in ascending order, each with the firms at that stage
     */
    record Market(String name, List<Stage> stages) {

        int firms() {
            return stages.stream().mapToInt(it -> it.firms().size()).sum();
        }
    }

    record Stage(MarketStage stage, List<MarketStep> firms) {}

    @GetMapping
    String all(@PathVariable String id, @RequestParam(defaultValue = "false") boolean earlier, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<MarketStep> steps = markets.steps(initiative);
        List<MarketStep> latestSteps = Markets.latestSteps(steps);
        model.addAttribute("initiative", frames.of(initiative));
        boolean mayRecord = commands.permits(RecordMarketStep.class, access.visible(initiative));
        model.addAttribute("records", mayRecord);
        model.addAttribute("stages", MarketStage.values());
        model.addAttribute("markets", byMarket(latestSteps));
        RecordList<MarketStep> list = lists.of(
                "markets",
                (earlier ? steps : latestSteps)
                        .stream()
                                .sorted(Comparator.comparing(
                                                (MarketStep it) -> it.firm().name())
                                        .thenComparing(MarketStep::marketName))
                                .toList());
        list.text("firm", it -> it.firm().name())
                .searched()
                .link(it -> "/actors/" + it.firm().id());
        list.text("market", MarketStep::marketName).title().searched();
        list.status("stage", MarketStage.class, MarketStep::stage).filter();
        list.date("date", MarketStep::reachedOn);
        list.text("evidence", MarketStep::evidence).searched();
        list.text("support", MarketStep::help, MarketStep.Help::name).searched();
        list.filter(PageFilter.checkbox("earlier", "list.markets.earlier"))
                .records("market-step", initiative, MarketStep::id)
                .writable(mayRecord)
                .caption("business.abroad.firms-by-market")
                .empty("world", "business.abroad.none", "business.abroad.none.text")
                .addTo(model);
        return "firms/markets";
    }

    /** The market with the most firms comes first. */
    private static List<Market> byMarket(List<MarketStep> latestSteps) {
        Map<String, List<MarketStep>> found =
                latestSteps.stream().collect(Collectors.groupingBy(MarketStep::marketName));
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
}
