package org.hito.admin.setup.web;

import org.hito.admin.setup.SetupWarnings;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Lists the setup warnings with their remedies, for administrators and auditors. */
@Controller
class SetupWarningPages {

    private final SetupWarnings warnings;

    SetupWarningPages(SetupWarnings warnings) {
        this.warnings = warnings;
    }

    @GetMapping("/setup-warnings")
    String show(Model model) {
        model.addAttribute("setupWarnings", warnings.all());
        return "admin/setup-warnings";
    }
}
