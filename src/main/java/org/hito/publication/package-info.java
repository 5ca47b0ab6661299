/**
 * Prepares, approves and serves the public page of an initiative. It also reads the public data of other communities.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "finance :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "operation",
            "operation :: *",
            "organisation",
            "organisation :: *",
            "platform",
            "project",
            "project :: *",
            "results",
            "results :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"publication_*"})
@ApiTag(ApiSubject.PUBLICATION)
@NullMarked
package org.hito.publication;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
