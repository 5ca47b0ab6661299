package org.hito.organisation.register.web;

import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFilter;
import org.hito.organisation.register.Organisations;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the autocomplete suggestions for an organisation field. */
@Controller
class OrganisationAutocompletePages {

    private static final int SHOWN = 8;

    private final Organisations organisations;

    OrganisationAutocompletePages(Organisations organisations) {
        this.organisations = organisations;
    }

    /**
     * @param q words of the name, or the beginning of the tax id
     * @param kind the kind that the field accepts, or null for all
     * @param identified whether the field takes a tax id, so that organisations without one are omitted
     */
    @GetMapping("/actors/names")
    String names(
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable ActorKind kind,
            @RequestParam(defaultValue = "false") boolean identified,
            Model model) {
        OrganisationFilter filter = new OrganisationFilter(q, kind);
        model.addAttribute(
                "found",
                organisations.page(filter, null, identified ? PageLimit.MAX : SHOWN).items().stream()
                        .filter(it -> !identified || it.taxId() != null)
                        .limit(SHOWN)
                        .toList());
        return "organisation/names";
    }
}
