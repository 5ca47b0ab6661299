/**
 * Builds the demonstration data by running the real use cases with a moved clock. No other module depends on it.
 */
@ApplicationModule(
        allowedDependencies = {
            "assessment :: *",
            "command",
            "council",
            "council :: *",
            "creation",
            "creation :: *",
            "document",
            "document :: *",
            "finance :: *",
            "firms",
            "firms :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "initiative :: document",
            "operation",
            "operation :: *",
            "organisation",
            "organisation :: *",
            "platform",
            "project",
            "project :: *",
            "publication",
            "publication :: *",
            "request",
            "results",
            "results :: *",
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"demo_*"})
@NullMarked
package org.hito.demo;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
