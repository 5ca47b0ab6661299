/**
 * Runs the BPMN and DMN models on the embedded Camunda engine. It gives people their tasks, with forms and drafts, and
 * contains no business rule.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: record",
            "command",
            "document",
            "form",
            "form :: typed",
            "identity",
            "identity :: account",
            "identity :: token",
            "initiative",
            "initiative :: document",
            "initiative :: event",
            "initiative :: list",
            "initiative :: page",
            "initiative :: team",
            "platform",
            "spreadsheet :: file",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value"
        })
@Tables(owned = {"act_*", "engine_*", "inbox_*"})
@ApiTag(ApiSubject.TASKS)
@NullMarked
package org.hito.workflow;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
