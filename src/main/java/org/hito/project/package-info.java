/**
 * Projects and the working groups that carry them out. A project passes gates, which assess it and release its money.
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
            "finance :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "initiative :: document",
            "organisation",
            "organisation :: *",
            "platform",
            "register",
            "results",
            "results :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"project*"})
@ApiTag(ApiSubject.PROJECTS)
@NullMarked
package org.hito.project;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
