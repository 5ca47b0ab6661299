/**
 * Prepares, approves and serves the public page of an initiative, and builds the cluster's document. It also reads the public data of other communities.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "council :: body",
            "creation :: dossier",
            "creation :: map",
            "creation :: phase",
            "creation :: revision",
            "finance :: totals",
            "form",
            "identity",
            "identity :: community",
            "initiative",
            "initiative :: event",
            "initiative :: page",
            "operation :: plan",
            "operation :: year",
            "organisation :: register",
            "platform",
            "project :: portfolio",
            "project :: register",
            "results :: indicator",
            "results :: measurement",
            "results :: reading",
            "workflow :: engine",
            "workflow :: prefill",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"publication_*"})
@ApiTag(ApiSubject.PUBLICATION)
@NullMarked
package org.hito.publication;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
