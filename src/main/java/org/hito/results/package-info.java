/**
 * Indicators with their baselines, targets and measurements. They show what an initiative achieves and how its cluster
 * develops.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "organisation",
            "organisation :: *",
            "platform",
            "register",
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"results_*"})
@ApiTag(ApiSubject.RESULTS)
@NullMarked
package org.hito.results;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
