/**
 * Tells people by mail what waits for them and what was decided: an outbox written with the effect, letters in the reader's
 * language, sending that loses nothing. It listens to the events of all modules and nobody depends on it.
 */
@ApplicationModule(
        allowedDependencies = {
            "actor :: contact",
            "actor :: enrolment",
            "council :: ahead",
            "council :: body",
            "council :: condition",
            "council :: decision",
            "council :: draft",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "finding",
            "inbox",
            "keeping",
            "initiative",
            "engine",
            "community",
            "identity",
            "audit",
            "audit::record",
            "platform"
        })
@NullMarked
package org.hito.notification;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
