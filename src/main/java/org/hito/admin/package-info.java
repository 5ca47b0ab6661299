/**
 * Pages and jobs for administrators: failed process steps, backups, data export, retention and metrics. It also warns
 * about an incomplete setup.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment :: batch",
            "assessment",
            "audit",
            "audit :: copy",
            "audit :: record",
            "command",
            "document",
            "finance",
            "form",
            "identity",
            "identity :: account",
            "identity :: erasure",
            "identity :: invitation",
            "identity :: password",
            "identity :: person",
            "identity :: provider",
            "initiative",
            "modelling",
            "platform",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: assignment",
            "workflow :: engine",
            "workflow :: external",
            "workflow :: incident",
            "workflow :: task"
        })
@Tables(owned = {"upkeep_*"})
@ApiTag(ApiSubject.ADMINISTRATION)
@NullMarked
package org.hito.admin;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
