/** Runs a chamber's own processes, such as the approval of a sponsorship. Each run is a request of one initiative. */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "council :: body",
            "council :: item",
            "council :: round",
            "council :: rule",
            "council :: session",
            "document",
            "form",
            "history",
            "history :: diagram",
            "identity",
            "initiative",
            "initiative :: document",
            "initiative :: event",
            "initiative :: page",
            "platform",
            "workflow :: assignment",
            "workflow :: engine",
            "workflow :: validation",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"request", "request_*"})
@ApiTag(ApiSubject.REQUESTS)
@NullMarked
package org.hito.request;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
