/** Prepares council members for a decision. It stores nothing, and reads other modules as the current user. */
@ApplicationModule(
        allowedDependencies = {
            "council :: advisory",
            "council :: body",
            "council :: comparison",
            "council :: condition",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "creation :: dossier",
            "creation :: map",
            "creation :: phase",
            "creation :: revision",
            "dashboard :: status",
            "document",
            "finance :: contribution",
            "finance :: totals",
            "form",
            "identity",
            "initiative",
            "initiative :: document",
            "operation :: plan",
            "operation :: year",
            "platform",
            "project :: document",
            "project :: register",
            "results :: reading",
            "workflow :: task"
        })
@ApiTag(ApiSubject.SESSIONS)
@NullMarked
package org.hito.briefing;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
