/**
 * Sends email about events in other modules. A notification goes into an outbox in the same transaction as its cause and is
 * delivered later.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "council :: agenda",
            "council :: body",
            "council :: condition",
            "council :: decision",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "identity",
            "identity :: account",
            "identity :: community",
            "identity :: erasure",
            "identity :: person",
            "identity :: token",
            "initiative",
            "initiative :: team",
            "organisation :: contact",
            "organisation :: enrolment",
            "platform",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: external",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"notification_*"})
@ApiTag(ApiSubject.NOTIFICATIONS)
@NullMarked
package org.hito.notification;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
