/**
 * Pages that combine several modules: the start page, overviews, search, calendar and reports. It owns no tables.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "finance :: *",
            "firms",
            "firms :: *",
            "form",
            "form :: *",
            "history",
            "history :: web",
            "identity",
            "identity :: *",
            "initiative",
            "initiative :: document",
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
@ApiTag(ApiSubject.PORTFOLIO)
@NullMarked
package org.hito.dashboard;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
