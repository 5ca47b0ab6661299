package org.hito.project.money.web;

import io.swagger.v3.oas.annotations.Operation;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.finance.ledger.Spending;
import org.hito.finance.ledger.Spendings;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists a project's expenses. */
@RestController
@RequestMapping("/api/projects/{id}/spendings")
class SpendingApi implements ApiView<Spending, SpendingApi.SpendingJson> {

    /**
     * An expense.
     *
     * @param payee null if there is no payee
     * @param purpose null for an expense from a contribution, whose form has no such field
     * @param contribution the contribution that paid, or null
     * @param evidence document ids
     * @param recordedBy a username
     */
    record SpendingJson(
            UUID id,
            UUID project,
            BigDecimal amount,
            LocalDate spentOn,
            String concept,
            @Nullable String payee,
            @Nullable String contractNumber,
            @Nullable String invoiceNumber,
            @Nullable String budgetLine,
            @Nullable String purpose,
            @Nullable UUID contribution,
            List<String> evidence,
            String recordedBy,
            Instant recordedAt) {

        static SpendingJson of(Spending it, Map<UUID, PersonView> recorders) {
            PersonView recorder = recorders.get(it.recordedBy());
            return new SpendingJson(
                    it.id(),
                    it.project(),
                    NormalisedNumbers.number(it.amount()),
                    it.spentOn(),
                    it.concept(),
                    it.payee(),
                    it.contractNumber(),
                    it.invoiceNumber(),
                    it.budgetLine(),
                    it.purpose(),
                    it.contribution(),
                    it.evidence(),
                    recorder == null ? "" : recorder.username(),
                    it.recordedAt());
        }
    }

    private final ProjectAccess access;
    private final Spendings spendings;
    private final People people;

    SpendingApi(ProjectAccess access, Spendings spendings, People people) {
        this.access = access;
        this.spendings = spendings;
        this.people = people;
    }

    @GetMapping
    @Operation(
            summary = "List the expenses of a project",
            description = "For the team, the working group and auditors. Others read the project's `budget.spent`.")
    PageOf<SpendingJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        if (!access.seesExpenses(project)) {
            throw new NotAllowed("problem.project-work-not-visible");
        }
        return spendings.page(project.id(), after, PageLimit.of(limit)).with(this::json);
    }

    @Override
    public SpendingJson view(Spending spending) {
        return json(List.of(spending)).get(0);
    }

    private List<SpendingJson> json(List<Spending> these) {
        Map<UUID, PersonView> recorders =
                people.all(these.stream().map(Spending::recordedBy).toList());
        return these.stream().map(it -> SpendingJson.of(it, recorders)).toList();
    }
}
