/**
 * An initiative's projects and the working groups that carry them out. Each stage of a project ends in a gate: a review
 * that decides whether the project continues and releases the money for the next stage.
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
            "council :: decision",
            "council :: item",
            "council :: round",
            "council :: rule",
            "council :: session",
            "document",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: period",
            "form",
            "form :: typed",
            "identity",
            "identity :: community",
            "initiative",
            "initiative :: closure",
            "initiative :: document",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: team",
            "organisation :: correction",
            "organisation :: listing",
            "organisation :: register",
            "platform",
            "register",
            "results :: start",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"project*", "shared_project_today"})
@ApiTag(ApiSubject.PROJECTS)
@NullMarked
package org.hito.project;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
