/**
 * What firms get from an initiative: services, events, networks and help with new markets. It also records their needs and
 * the deals that follow.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "finance :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "organisation",
            "organisation :: *",
            "platform",
            "register",
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"business_*", "cluster_service", "encounter*", "service_*"})
@ApiTag(ApiSubject.FIRMS)
@NullMarked
package org.hito.firms;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
