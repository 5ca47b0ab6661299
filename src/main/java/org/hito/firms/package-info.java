/**
 * What firms get from an initiative: services, events, networks and help with new markets. It also records their needs and
 * the deals that follow.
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
            "finance",
            "finance :: period",
            "finance :: receivable",
            "form",
            "identity",
            "identity :: community",
            "initiative",
            "initiative :: closure",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "organisation",
            "organisation :: contact",
            "organisation :: correction",
            "organisation :: enrolment",
            "organisation :: overview",
            "organisation :: register",
            "organisation :: sheet",
            "platform",
            "register",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: prefill",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"business_*", "cluster_service", "encounter*", "service_*"})
@ApiTag(ApiSubject.FIRMS)
@NullMarked
package org.hito.firms;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
