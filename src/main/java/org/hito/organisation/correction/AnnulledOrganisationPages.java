package org.hito.organisation.correction;

import org.hito.annulment.Annulments;
import org.hito.organisation.register.Organisations;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Lists the annulled organisations for those who read the register. */
@Controller
class AnnulledOrganisationPages {

    private final Organisations organisations;
    private final Annulments annulments;

    AnnulledOrganisationPages(Organisations organisations, Annulments annulments) {
        this.organisations = organisations;
        this.annulments = annulments;
    }

    @GetMapping("/actors/annulled")
    @TodayOnly
    String list(@RequestParam(required = false) @Nullable String after, Model model) {
        organisations.requireReader();
        model.addAttribute("page", annulments.page(null, Organisations.AMENDABLE.name(), after, PageLimit.DEFAULT));
        return "organisation/annulled";
    }
}
