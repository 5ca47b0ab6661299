/**
 * Indicators with their baselines, targets and measurements. They show what an initiative achieves and how its cluster
 * develops.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "command",
            "council :: item",
            "council :: round",
            "council :: rule",
            "document",
            "form",
            "form :: typed",
            "identity",
            "initiative",
            "initiative :: closure",
            "initiative :: event",
            "initiative :: page",
            "initiative :: team",
            "organisation :: enrolment",
            "organisation :: register",
            "platform",
            "register",
            "spreadsheet :: file",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: task"
        })
@Tables(owned = {"results_*"})
@ApiTag(ApiSubject.RESULTS)
@NullMarked
package org.hito.results;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
