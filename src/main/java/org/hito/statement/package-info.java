/**
 * Statements that show a funder how its contributions were used. They are computed on request; the finance module stores
 * those that are issued.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "assurance :: proof",
            "audit",
            "audit :: record",
            "command",
            "document",
            "finance",
            "finance :: allocation",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: statement",
            "firms",
            "identity",
            "identity :: community",
            "initiative",
            "initiative :: page",
            "organisation :: register",
            "platform",
            "project :: register",
            "results :: indicator",
            "results :: measurement"
        })
@ApiTag(ApiSubject.FUNDING)
@NullMarked
package org.hito.statement;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
