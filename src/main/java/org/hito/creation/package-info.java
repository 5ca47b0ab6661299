/**
 * Leads a new initiative through the four phases of the method. Each phase builds a dossier, which the council approves
 * at a milestone.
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
            "council :: agenda",
            "council :: body",
            "council :: comparison",
            "council :: condition",
            "council :: item",
            "council :: round",
            "council :: rule",
            "council :: session",
            "document",
            "finance :: contribution",
            "finance :: ledger",
            "form",
            "identity",
            "identity :: account",
            "identity :: erasure",
            "initiative",
            "initiative :: closure",
            "initiative :: document",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: schedule",
            "initiative :: team",
            "organisation :: correction",
            "organisation :: enrolment",
            "organisation :: listing",
            "organisation :: register",
            "platform",
            "workflow",
            "workflow :: correction",
            "workflow :: draft",
            "workflow :: engine",
            "workflow :: list",
            "workflow :: migration",
            "workflow :: paste",
            "workflow :: prefill",
            "workflow :: step",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"creation_*"})
@ApiTag(ApiSubject.INITIATIVES)
@NullMarked
package org.hito.creation;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
