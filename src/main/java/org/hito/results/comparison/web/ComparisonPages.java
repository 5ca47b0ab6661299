package org.hito.results.comparison.web;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.results.comparison.CompareFirms;
import org.hito.results.comparison.FirmComparisonTexts;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page that compares participating firms with other firms, by year. */
@Controller
class ComparisonPages {

    private final CompareFirms compare;
    private final FirmComparisonTexts comparisonTexts;
    private final InitiativeFrames frames;

    ComparisonPages(CompareFirms compare, FirmComparisonTexts comparisonTexts, InitiativeFrames frames) {
        this.compare = compare;
        this.comparisonTexts = comparisonTexts;
        this.frames = frames;
    }

    @GetMapping("/initiatives/{id}/results/comparison")
    String year(@PathVariable String id, @RequestParam(required = false) @Nullable Integer year, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        List<Integer> years = compare.years(initiative);
        Integer shown = year == null || !years.contains(year)
                ? years.stream().findFirst().orElse(null)
                : year;
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("years", years);
        model.addAttribute("year", shown);
        model.addAttribute("all", shown == null ? List.of() : compare.of(initiative, shown));
        model.addAttribute("words", comparisonTexts);
        return "results/comparison";
    }
}
