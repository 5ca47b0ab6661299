/** Imports an existing initiative from a workbook, with its projects, indicators, plans and money. */
@ApplicationModule(
        allowedDependencies = {
            "annulment :: batch",
            "command",
            "creation :: importing",
            "dashboard :: status",
            "finance :: *",
            "form",
            "form :: *",
            "identity",
            "initiative",
            "operation :: *",
            "organisation :: *",
            "platform",
            "project :: *",
            "results :: *",
            "spreadsheet :: *",
            "workflow :: *"
        })
@ApiTag(ApiSubject.INITIATIVES)
@NullMarked
package org.hito.onboarding;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
