package org.hito.organisation.overview.web;

import java.util.List;
import org.hito.initiative.Initiative;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.web.EnrolmentViews;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds to an organisation's page its enrolments and the other initiatives in which it takes part. */
@Component
class FirmInitiativesSection {

    private final Organisations organisations;
    private final Enrolments enrolments;
    private final EnrolmentViews enrolmentViews;

    FirmInitiativesSection(Organisations organisations, Enrolments enrolments, EnrolmentViews enrolmentViews) {
        this.organisations = organisations;
        this.enrolments = enrolments;
        this.enrolmentViews = enrolmentViews;
    }

    void addTo(Model model, Organisation organisation) {
        List<Enrolment> enrolled = enrolments.ofFirm(organisation.id());
        List<Initiative> others = organisations.initiatives(organisation).stream()
                .filter(it -> enrolled.stream().noneMatch(of -> of.initiative().equals(it.id())))
                .toList();
        model.addAttribute(
                "enrolments", enrolled.stream().map(enrolmentViews::view).toList());
        model.addAttribute("initiatives", others);
        model.addAttribute(
                "identity",
                enrolmentViews.named(enrolments.identity(organisation.id()).orElse(null)));
    }
}
