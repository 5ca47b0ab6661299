package org.hito.admin.setup.web;

import java.util.List;
import org.hito.admin.setup.SetupWarnings;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the setup warnings with their remedies, for administrators and auditors. */
@RestController
class SetupWarningApi {

    private final SetupWarnings warnings;

    SetupWarningApi(SetupWarnings warnings) {
        this.warnings = warnings;
    }

    @GetMapping("/api/setup-warnings")
    List<SetupWarnings.SetupWarning> setupWarnings() {
        return warnings.all();
    }
}
