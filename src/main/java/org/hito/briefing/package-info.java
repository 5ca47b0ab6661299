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
            "notification",
            "operation :: *",
            "organisation :: *",
            "platform",
            "project :: *",
            "results :: *"
        })
@NullMarked
package org.hito.briefing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
