/** Statements that show a funder what became of its contributions. They are computed on request and never stored. */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "assurance :: proof",
            "audit",
            "audit :: *",
            "dashboard",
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
