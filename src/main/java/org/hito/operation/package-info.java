/**
 * The life of an initiative after its creation: founding, yearly plans and reports, outreach and membership agreements.
 * It ends with the orderly closing of the initiative.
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
            "project",
            "project :: *",
            "register",
            "results",
            "results :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"operation_*"})
@ApiTag(ApiSubject.OPERATION)
@NullMarked
package org.hito.operation;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
