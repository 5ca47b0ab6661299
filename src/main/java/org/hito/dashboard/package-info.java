/**
 * Pages that combine several modules: the start page, overviews, search, calendar and reports. It owns only the index of the search.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: record",
            "command",
            "council :: advisory",
            "council :: agenda",
            "council :: body",
            "council :: condition",
            "council :: decision",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "creation",
            "creation :: progress",
            "document",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: totals",
            "firms :: event",
            "firms :: totals",
            "form",
            "history",
            "history :: diagram",
            "history :: web",
            "identity",
            "identity :: community",
            "identity :: erasure",
            "identity :: password",
            "identity :: token",
            "initiative",
            "initiative :: closure",
            "initiative :: document",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: schedule",
            "initiative :: team",
            "operation",
            "operation :: commentary",
            "operation :: goal",
            "operation :: plan",
            "operation :: year",
            "organisation :: enrolment",
            "organisation :: register",
            "platform",
            "project",
            "project :: decision",
            "project :: document",
            "project :: money",
            "project :: portfolio",
            "project :: register",
            "results :: base",
            "results :: indicator",
            "results :: measurement",
            "results :: reading",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: task",
            "workflow :: tasklist",
            "workflow :: teamwork"
        })
@Tables(owned = "search_*")
@ApiTag(ApiSubject.PORTFOLIO)
@NullMarked
package org.hito.dashboard;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
