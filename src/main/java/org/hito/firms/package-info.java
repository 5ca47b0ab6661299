/**
 * What firms get from an initiative: services, business encounters, networks and help with new markets. It also records
 * their needs and the deals that follow.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "organisation",
            "organisation :: *",
            "platform",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"business_*", "cluster_service", "encounter*", "service_*"})
@NullMarked
package org.hito.firms;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
