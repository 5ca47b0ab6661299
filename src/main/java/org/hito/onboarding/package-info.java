/** Imports an existing initiative from a workbook, with its projects, indicators, plans and money. */
@ApplicationModule(
        allowedDependencies = {
            "annulment :: batch",
            "command",
            "creation :: importing",
            "dashboard :: status",
            "finance :: accounting",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: totals",
            "form",
            "form :: typed",
            "identity",
            "initiative",
            "operation :: plan",
            "operation :: year",
            "organisation :: register",
            "organisation :: sheet",
            "platform",
            "project :: imported",
            "project :: register",
            "results :: importing",
            "results :: indicator",
            "results :: measurement",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: engine",
            "workflow :: task"
        })
@ApiTag(ApiSubject.INITIATIVES)
@NullMarked
package org.hito.onboarding;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
