/**
 * Councils and advisory bodies, with their seats, sessions, votes and minutes. Other modules put a question to a vote
 * and receive the outcome as an event.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: *",
            "command",
            "document",
            "document :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "platform",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"council_*", "roll_today", "rounds_today"})
@NullMarked
package org.hito.council;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
