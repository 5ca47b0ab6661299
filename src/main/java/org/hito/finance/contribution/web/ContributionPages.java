package org.hito.finance.contribution.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.Annulments;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.FundedProjectLookup;
import org.hito.finance.contribution.web.ContributionJson.MovementJson;
import org.hito.finance.ledger.Movement;
import org.hito.initiative.TeamAccess;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page of one contribution to an initiative: what was pledged, what was received and what it was spent on. */
@Controller
@RequestMapping("/contributions/{id}")
class ContributionPages {

    private final ContributionViews views;
    private final FundedProjectLookup projects;
    private final Documents documents;
    private final Annulments annulments;
    private final TeamAccess team;
    private final Lists lists;

    ContributionPages(
            ContributionViews views,
            FundedProjectLookup projects,
            Documents documents,
            Annulments annulments,
            TeamAccess team,
            Lists lists) {
        this.views = views;
        this.projects = projects;
        this.documents = documents;
        this.annulments = annulments;
        this.team = team;
        this.lists = lists;
    }

    @GetMapping
    String contribution(@PathVariable String id, Model model) {
        Contribution contribution = views.readable(id);
        ContributionJson contributionJson = views.view(contribution);
        List<String> files = Stream.concat(contributionJson.evidence().stream(), contributionFiles(contributionJson))
                .toList();
        Map<String, String> names = documents.views(contribution.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
        model.addAttribute("told", contributionJson);
        model.addAttribute("pledge", contribution);
        model.addAttribute("files", names);
        model.addAttribute(
                "annulment",
                contributionJson.annulled()
                        ? annulments
                                .find(Contribution.TYPE, contributionJson.id())
                                .orElse(null)
                        : null);
        model.addAttribute("withdrawn", contribution.withdrawn() || contribution.annulled());
        model.addAttribute(
                "mayCorrect",
                !contributionJson.annulled()
                        && team.permission(contribution.initiative()).isGranted());
        model.addAttribute("stopped", projects.frozen(contribution).orElse(null));
        if (!contribution.applied()) {
            movements(contributionJson).addTo(model);
        }
        return "finance/contribution";
    }

    private RecordList<MovementJson> movements(ContributionJson contributionJson) {
        RecordList<MovementJson> list = lists.of(
                "movements", Objects.requireNonNullElse(contributionJson.movements(), List.<MovementJson>of()));
        list.date("date", MovementJson::day).filter();
        list.text("description", MovementJson::concept)
                .title()
                .heading("funding.concept")
                .searched()
                .link(it -> "/movements/" + it.id())
                .drawnBy("finance/contribution :: details");
        list.text("payee", MovementJson::payee).searched().exportOnly();
        list.money(
                        "received",
                        it -> it.kind() == Movement.Kind.RECEIVED ? it.amount() : null,
                        it -> contributionJson.currency())
                .total();
        list.money(
                        "spent",
                        it -> it.kind() == Movement.Kind.SPENT ? it.amount() : null,
                        it -> contributionJson.currency())
                .total();
        list.text("currency", it -> contributionJson.currency()).exportOnly();
        list.text("contractNumber", MovementJson::contractNumber).searched().exportOnly();
        list.text("invoiceNumber", MovementJson::invoiceNumber).searched().exportOnly();
        list.text("budgetLine", MovementJson::budgetLine).searched().exportOnly();
        list.text("evidence", MovementJson::evidence)
                .heading("funding.evidence")
                .drawnBy("finance/contribution :: evidence")
                .unsorted()
                .pageOnly();
        return list.empty("funding.movements.none");
    }

    private static Stream<String> contributionFiles(ContributionJson contributionJson) {
        List<ContributionJson.MovementJson> movements = contributionJson.movements();
        return movements == null ? Stream.empty() : movements.stream().flatMap(it -> it.evidence().stream());
    }
}
