/** Stores, shows, corrects and annuls plain records. A module declares each kind with a {@code Register} bean. */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "command",
            "document",
            "form",
            "identity",
            "initiative",
            "initiative :: page",
            "platform",
            "workflow :: correction",
            "workflow :: engine",
            "workflow :: task",
            "workflow :: teamwork"
        })
@ApiTag(ApiSubject.CORRECTIONS)
@NullMarked
package org.hito.register;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
