package org.hito.assurance.search.web;

import io.swagger.v3.oas.annotations.Hidden;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.assurance.search.ExpenseSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.assurance.search.SampleQuery;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Draws a sample of expenses. It has a path of its own too, because OpenAPI cannot tie a response type to a query parameter. */
@RestController
class ExpenseSampleApi {

    @Schema(name = "ExpenseSample")
    record SampleJson(
            String seed, LocalDate from, LocalDate to, int among, BigDecimal total, List<ExpenseJson> items) {}

    @Schema(name = "SampledExpense")
    record ExpenseJson(
            UUID id,
            UUID initiative,
            LocalDate day,
            BigDecimal amount,
            String concept,
            @Nullable String payee,
            List<String> evidence) {}

    private final ExpenseSample sample;
    private final CommunityCalendar calendar;

    ExpenseSampleApi(ExpenseSample sample, CommunityCalendar calendar) {
        this.sample = sample;
        this.calendar = calendar;
    }

    @GetMapping("/api/audit/sample/expenses")
    @Operation(
            summary = "Draw a reproducible sample of cash expenses in pesos",
            description =
                    "The sample contains the expenses with the lowest SHA-256 of `seed:id`, as an integer, divided by the amount.")
    SampleJson drawExpenses(
            @RequestParam String seed,
            @RequestParam(required = false) @Nullable Integer size,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable LocalDate to) {
        SampleCriteria criteria = new SampleQuery(SampleQuery.EXPENSES, seed, size, from, to).asked(calendar);
        ExpenseSample.Sample result = sample.draw(criteria);
        return new SampleJson(
                criteria.seed(),
                criteria.from(),
                criteria.to(),
                result.candidates().size(),
                result.total(),
                result.drawn().stream()
                        .map(it -> new ExpenseJson(
                                it.id(),
                                it.initiative(),
                                it.day(),
                                it.amount(),
                                it.concept(),
                                it.payee(),
                                it.evidence()))
                        .toList());
    }

    @Hidden
    @GetMapping(path = "/api/audit/sample", params = "of=" + SampleQuery.EXPENSES)
    SampleJson drawByParameter(@RequestParam String seed, @ParameterObject SampleQuery query) {
        return drawExpenses(seed, query.size(), query.from(), query.to());
    }
}
