package org.hito.integration.table.web;

import java.text.Collator;
import java.util.Comparator;
import java.util.Locale;
import org.hito.integration.table.LiveTableCatalogue;
import org.hito.integration.table.PowerQuery;
import org.hito.integration.table.TableDescription;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Shows the live tables and how to connect Excel and Power BI to them. */
@Controller
class TablePages {

    private final LiveTableCatalogue catalogue;

    TablePages(LiveTableCatalogue catalogue) {
        this.catalogue = catalogue;
    }

    @GetMapping("/tables")
    String all(Locale locale, Model model) {
        model.addAttribute(
                "tables",
                catalogue.all().stream()
                        .sorted(Comparator.comparing(TableDescription::title, Collator.getInstance(locale)))
                        .toList());
        return "integration/tables";
    }

    @GetMapping("/tables/{name}")
    String one(@PathVariable String name, Locale locale, Model model) {
        TableDescription table = catalogue.get(name);
        model.addAttribute("table", table);
        model.addAttribute("query", PowerQuery.of(table, catalogue.baseUrl(), locale));
        return "integration/table";
    }
}
