package org.hito.assurance.search.web;

import java.util.Map;
import org.hito.assurance.search.AuditSearch;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.history.web.HistoryLine;
import org.hito.platform.download.ListExport;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page for searching the audit log. It shows each result as a sentence, with its stream. */
@Controller
class AuditSearchPages {

    /**
     * @param history the name of the entry's stream
     * @param origin the client's network address, if it was logged
     */
    record Found(HistoryLine line, String history, @Nullable Object origin) {}

    private final AuditSearch search;
    private final AuditNames names;

    AuditSearchPages(AuditSearch search, AuditNames names) {
        this.search = search;
        this.names = names;
    }

    @GetMapping("/audit/search")
    String search(AuditSearchQuery asked, @RequestParam(required = false) @Nullable String after, Model model) {
        PageOf<DescribedEntry> page = search.page(asked.toCriteria(), after, PageLimit.DEFAULT);
        Map<String, String> histories = names.streamLabels(
                page.items().stream().map(it -> it.entry().stream()).toList());
        model.addAttribute("asked", asked.toCriteria());
        model.addAttribute("about", asked.about() == null ? null : names.ofThing(asked.about()));
        model.addAttribute("kinds", search.kinds());
        model.addAttribute("query", asked.query());
        model.addAttribute(
                "lines",
                page.items().stream()
                        .map(it -> new Found(
                                HistoryLine.of(it, it.path()),
                                histories.getOrDefault(it.entry().stream(), ""),
                                it.entry().data() == null
                                        ? null
                                        : it.entry().data().get("origin")))
                        .toList());
        model.addAttribute("next", page.next());
        ListExport.offer(
                        model,
                        "history",
                        next -> search.page(asked.toCriteria(), next, PageLimit.MAX)
                                .map(it -> HistoryLine.of(it, it.path())))
                .column("date", it -> it.at())
                .column("person", it -> it.who())
                .column("description", it -> it.text());
        return "assurance/audit-search";
    }
}
