/**
 * Councils and advisory bodies, with their seats, sessions, votes and minutes. Other modules put a question to a vote
 * and receive the outcome as an event.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: record",
            "command",
            "document",
            "form",
            "identity",
            "identity :: account",
            "identity :: community",
            "initiative",
            "initiative :: closure",
            "initiative :: document",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "initiative :: team",
            "platform",
            "workflow :: deadline",
            "workflow :: engine",
            "workflow :: task"
        })
@Tables(
        owned = {
            "council_*",
            "roll_today",
            "rounds_today",
            "conflict_today",
            "same_subject_today",
            "seat_on_matter_today"
        })
@ApiTag(ApiSubject.VOTES)
@NullMarked
package org.hito.council;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
