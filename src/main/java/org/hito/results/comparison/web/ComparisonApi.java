package org.hito.results.comparison.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.results.comparison.CompareFirms;
import org.hito.results.comparison.ComparisonReliability;
import org.hito.results.comparison.FirmComparisonTexts;
import org.hito.results.comparison.FirmGroup;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that compares participating firms with other firms. */
@RestController
class ComparisonApi {

    private final CompareFirms compare;
    private final FirmComparisonTexts comparisonTexts;

    ComparisonApi(CompareFirms compare, FirmComparisonTexts comparisonTexts) {
        this.compare = compare;
        this.comparisonTexts = comparisonTexts;
    }

    /**
     * @param indicator the indicator's id
     * @param missing how many participating firms have no value
     * @param trust a sentence about the comparison's reliability
     */
    record ComparedJson(
            UUID indicator,
            String name,
            String unit,
            FirmGroup tookPart,
            FirmGroup others,
            int missing,
            ComparisonReliability reach,
            String trust) {}

    /**
     * @param years the years that have per-firm values, newest first
     * @param year null if there are no such years
     */
    record ComparisonJson(List<Integer> years, @Nullable Integer year, List<ComparedJson> indicators) {}

    @GetMapping("/api/initiatives/{id}/comparison")
    @Operation(
            summary = "Compare the results of participating firms with those of other firms",
            description = "The default is the latest year that has values.")
    ComparisonJson of(@PathVariable String id, @RequestParam(required = false) @Nullable Integer year) {
        UUID initiative = Ids.ofInitiative(id);
        List<Integer> years = compare.years(initiative);
        Integer selectedYear = year == null ? years.stream().findFirst().orElse(null) : year;
        return new ComparisonJson(
                years,
                selectedYear,
                selectedYear == null || !years.contains(selectedYear)
                        ? List.of()
                        : compare.of(initiative, selectedYear).stream()
                                .map(it -> new ComparedJson(
                                        it.indicator().id(),
                                        it.indicator().name(),
                                        it.indicator().unit(),
                                        it.tookPart(),
                                        it.others(),
                                        it.missing(),
                                        it.reach(),
                                        comparisonTexts.trust(it)))
                                .toList());
    }
}
