/** Prepares council members for a decision. It stores nothing, and reads other modules as the current user. */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "council :: *",
            "creation :: *",
            "dashboard :: *",
            "document",
            "form",
            "initiative",
            "initiative :: document",
            "operation :: *",
            "organisation :: *",
            "platform",
            "project :: *",
            "results :: *"
        })
@ApiTag(ApiSubject.SESSIONS)
@NullMarked
package org.hito.briefing;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
