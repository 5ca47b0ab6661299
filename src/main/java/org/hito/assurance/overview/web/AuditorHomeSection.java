package org.hito.assurance.overview.web;

import org.hito.assurance.overview.AuditorOverview;
import org.hito.history.web.AuditorHome;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Puts the auditor's work on the home page. */
@Component
class AuditorHomeSection implements AuditorHome {

    private final AuditorOverview overview;

    AuditorHomeSection(AuditorOverview overview) {
        this.overview = overview;
    }

    @Override
    public void addTo(Model model) {
        model.addAttribute("auditWork", overview.read());
    }
}
