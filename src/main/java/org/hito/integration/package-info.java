/** Connects Hito to other systems. It reads the declarations of record types, so it depends on no domain module. */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "form",
            "identity",
            "initiative",
            "platform",
            "workflow :: task"
        })
@Tables(owned = {"integration_*"})
@ApiTag(ApiSubject.EVENTS)
@NullMarked
package org.hito.integration;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
