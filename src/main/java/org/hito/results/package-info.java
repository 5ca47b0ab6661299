/**
 * Indicators with their baselines, targets and measurements. They show what an initiative achieves and how its cluster
 * develops.
 */
@ApplicationModule(
        allowedDependencies = {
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
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"results_*"})
@NullMarked
package org.hito.results;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
