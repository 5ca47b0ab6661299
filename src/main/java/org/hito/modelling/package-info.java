/** Lets a chamber change its processes in the browser: edit, check, approve, activate and migrate. */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "council :: body",
            "council :: item",
            "council :: round",
            "council :: rule",
            "form",
            "history",
            "identity",
            "identity :: community",
            "initiative",
            "initiative :: page",
            "platform",
            "workflow :: assignment",
            "workflow :: engine",
            "workflow :: migration",
            "workflow :: region",
            "workflow :: validation",
            "workflow :: task"
        })
@Tables(
        owned = {"modelling_*"},
        published = "modelling_file")
@ApiTag(ApiSubject.MODELS)
@NullMarked
package org.hito.modelling;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
