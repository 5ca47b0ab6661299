package org.hito.admin.setup.web;

import io.swagger.v3.oas.annotations.Operation;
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
    @Operation(summary = "List warnings about the installation's settings")
    List<SetupWarnings.SetupWarning> setupWarnings() {
        return warnings.all();
    }
}
