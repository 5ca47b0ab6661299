/**
 * The life of an initiative after its creation: founding, yearly plans and reports, outreach and membership agreements.
 * It ends with the orderly closing of the initiative.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "command",
            "council",
            "council :: advisory",
            "council :: body",
            "council :: condition",
            "council :: item",
            "council :: round",
            "council :: rule",
            "council :: session",
            "document",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: totals",
            "form",
            "identity",
            "identity :: account",
            "identity :: community",
            "initiative",
            "initiative :: closure",
            "initiative :: document",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: schedule",
            "initiative :: team",
            "organisation :: contact",
            "organisation :: register",
            "platform",
            "project :: group",
            "project :: register",
            "register",
            "results",
            "results :: comparison",
            "results :: design",
            "results :: indicator",
            "results :: measurement",
            "results :: reading",
            "results :: start",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: migration",
            "workflow :: validation",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"operation_*"})
@ApiTag(ApiSubject.OPERATION)
@NullMarked
package org.hito.operation;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
