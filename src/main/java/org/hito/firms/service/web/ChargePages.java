package org.hito.firms.service.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.firms.service.Charge;
import org.hito.firms.service.ChargeList;
import org.hito.firms.service.ChargeStatus;
import org.hito.firms.service.CorrectCharge;
import org.hito.firms.service.RecordPayment;
import org.hito.firms.service.WriteOffCharge;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.SettledThings;
import org.hito.platform.Constants;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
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

/** What firms owe for services: the list, which begins with what is overdue, one of them, and the form of a payment. */
@Controller
@RequestMapping("/charges")
class ChargePages {

    private final ChargeList charges;
    private final ChargeViews views;
    private final RecordPayment record;
    private final CorrectCharge correct;
    private final WriteOffCharge writeOff;
    private final InitiativeAccess access;
    private final Documents documents;
    private final StartFormPage page;
    private final SettledThings settled;

    ChargePages(
            ChargeList charges,
            ChargeViews views,
            RecordPayment record,
            CorrectCharge correct,
            WriteOffCharge writeOff,
            InitiativeAccess access,
            Documents documents,
            StartFormPage page,
            SettledThings settled) {
        this.charges = charges;
        this.views = views;
        this.record = record;
        this.correct = correct;
        this.writeOff = writeOff;
        this.access = access;
        this.documents = documents;
        this.page = page;
        this.settled = settled;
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
        model.addAttribute("of", of == null ? null : access.atWork(of));
        PageOf<Charge> page = charges.page(filter, after, PageLimit.DEFAULT);
        settled.readAhead(page.items().stream().map(Charge::initiative).toList());
        model.addAttribute("page", page);
        model.addAttribute("sums", charges.sums(filter));
        model.addAttribute("status", now);
        model.addAttribute("statuses", ChargeStatus.values());
        return "actor/charges";
    }

    @GetMapping("/{id}")
    String charge(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        ChargeJson told = views.whole(charge);
        List<String> files = charges.payments(charge).stream()
                .flatMap(it -> it.evidence().stream())
                .toList();
        Map<String, String> names = documents.views(charge.initiative(), files).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
        model.addAttribute("told", told);
        model.addAttribute("files", names);
        return "actor/charge";
    }

    @GetMapping("/{id}/payments")
    String blank(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        return page.blank(around(charge, "pay", "payments"), record.offered(charge.id()), model);
    }

    @PostMapping("/{id}/payments")
    String pay(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Charge charge = views.seen(id);
        return page.sent(around(charge, "pay", "payments"), record.handed(charge.id()), request, model, data -> {
            record.submitted(charge.id(), data);
            flash.addFlashAttribute("notice", "charge.paid.noted");
            return "redirect:/charges/" + charge.id();
        });
    }

    @GetMapping("/{id}/correction")
    String asItStands(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        return page.blank(around(charge, "correct", "correction"), correct.handed(charge.id()), model);
    }

    @PostMapping("/{id}/correction")
    String correct(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Charge charge = views.seen(id);
        Around around = around(charge, "correct", "correction");
        return page.sent(around, correct.handed(charge.id()), request, model, data -> {
            correct.submitted(charge.id(), data);
            flash.addFlashAttribute("notice", "charge.corrected");
            return "redirect:/charges/" + charge.id();
        });
    }

    @GetMapping("/{id}/write-off")
    String toWriteOff(@PathVariable String id, Model model) {
        Charge charge = views.seen(id);
        return page.blank(around(charge, "write-off", "write-off"), writeOff.offered(charge.id()), model);
    }

    @PostMapping("/{id}/write-off")
    String writeOff(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        Charge charge = views.seen(id);
        Around around = around(charge, "write-off", "write-off");
        return page.sent(around, writeOff.handed(charge.id()), request, model, data -> {
            writeOff.submitted(charge.id(), data);
            flash.addFlashAttribute("notice", "charge.written-off");
            return "redirect:/charges/" + charge.id();
        });
    }

    private static Around around(Charge it, String act, String form) {
        String path = "/charges/" + it.id();
        return new Around(
                "charge." + act,
                act.equals("pay") ? "charge.pay.lead" : null,
                "charge." + act + ".do",
                it.firm(),
                path + "/" + form,
                false,
                new Around.Crumb(path, it.firm()),
                it.initiative());
    }
}
