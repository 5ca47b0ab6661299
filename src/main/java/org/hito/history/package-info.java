/**
 * Presents the audit log to people: it turns entries into sentences and filters them by what the reader may see. It
 * serves the history pages, their exports and the diagrams of running processes. It owns no tables.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: record",
            "command",
            "council",
            "council :: body",
            "council :: comparison",
            "council :: item",
            "council :: round",
            "document",
            "form",
            "identity",
            "identity :: account",
            "initiative",
            "initiative :: document",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: team",
            "platform",
            "project",
            "project :: decision",
            "project :: money",
            "project :: register",
            "workflow",
            "workflow :: correction",
            "workflow :: engine",
            "workflow :: task"
        })
@ApiTag(ApiSubject.PORTFOLIO)
@NullMarked
package org.hito.history;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
