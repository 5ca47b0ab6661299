/**
 * Projects and the working groups that carry them out. A project passes gates, which assess it and release its money.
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
            "results",
            "results :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"project*"})
@NullMarked
package org.hito.project;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
