package org.hito.history.web;

import org.springframework.ui.Model;

/** Supplies the section that an auditor's home page leads with. The module of the auditor's tools implements it. */
public interface AuditorHome {

    /** Adds the attribute {@code auditWork}. Throws unless the user is an auditor. */
    void addTo(Model model);
}
