/**
 * Statements that show a funder how its contributions were used. They are computed on request; the finance module stores
 * those that are issued.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "assurance :: proof",
            "audit",
            "audit :: *",
            "command",
            "document",
            "finance :: *",
            "firms :: *",
            "identity",
            "identity :: *",
            "initiative",
            "organisation :: *",
            "platform",
            "project :: *",
            "results :: *"
        })
@ApiTag(ApiSubject.FUNDING)
@NullMarked
package org.hito.statement;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
