package org.hito.finance.receivable.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeList;
import org.hito.finance.receivable.ChargeStatus;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.SettledThings;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Constants;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of charges, which starts with the overdue ones, and the page of one charge. */
@Controller
@RequestMapping("/charges")
class ChargePages {

    private final ChargeList charges;
    private final ChargeViews views;
    private final InitiativeAccess access;
    private final Documents documents;
    private final SettledThings settled;
    private final InitiativeFrames frames;
    private final TeamAccess team;

    ChargePages(
            ChargeList charges,
            ChargeViews views,
            InitiativeAccess access,
            Documents documents,
            SettledThings settled,
            InitiativeFrames frames,
            TeamAccess team) {
        this.charges = charges;
        this.views = views;
        this.access = access;
        this.documents = documents;
        this.settled = settled;
        this.frames = frames;
        this.team = team;
    }

    /** @param status empty for all; whoever asks for none gets what is overdue */
    @GetMapping
    String list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String status,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        UUID of = Optional.ofNullable(initiative)
                .filter(it -> !it.isEmpty())
                .map(Ids::ofInitiative)
                .orElse(null);
        ChargeStatus now = status == null ? ChargeStatus.OVERDUE : Constants.ifNamed(ChargeStatus.values(), status);
        ChargeList.Filter filter = new ChargeList.Filter(of, null, now == null ? Set.of() : Set.of(now));
        Initiative selected = of == null ? null : access.atWork(of);
        model.addAttribute("of", selected);
        model.addAttribute("initiative", selected == null ? null : frames.of(selected));
        PageOf<Charge> page = charges.page(filter, after, PageLimit.DEFAULT);
        settled.readAhead(page.items().stream().map(Charge::initiative).toList());
        model.addAttribute("page", page);
        model.addAttribute("sums", charges.sums(new ChargeList.Filter(of, null, Set.of())));
        model.addAttribute("status", now);
        model.addAttribute("statuses", ChargeStatus.values());
        ListExport.offer(model, "charges", next -> charges.page(filter, next, PageLimit.MAX))
                .column("firm", it -> it.firm())
                .column("service", it -> it.serviceName())
                .column("initiative", it -> it.initiativeName())
                .column("date", it -> it.day())
                .column("amount", it -> it.amount())
                .column("paid", it -> it.paid())
                .column("currency", it -> it.currency())
                .column("due", it -> it.payBy())
                .column("status", it -> it.status());
        return "actor/charges";
    }

    @GetMapping("/{id}")
    String charge(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        ChargeJson told = views.view(charge);
        List<String> files = charges.payments(charge).stream()
                .flatMap(it -> it.evidence().stream())
                .toList();
        Map<String, String> names = documents.views(charge.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
        model.addAttribute("told", told);
        model.addAttribute("files", names);
        model.addAttribute("annulled", charges.annulledPayments(charge));
        model.addAttribute(
                "mayCorrect", team.memberPermission(charge.initiative()).isGranted());
        return "actor/charge";
    }
}
