/**
 * Sends email about events in other modules. A notification goes into an outbox in the same transaction as its cause and is
 * delivered later.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "identity",
            "identity :: *",
            "initiative",
            "organisation",
            "organisation :: *",
            "platform",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"notification_*"})
@ApiTag(ApiSubject.NOTIFICATIONS)
@NullMarked
package org.hito.notification;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
