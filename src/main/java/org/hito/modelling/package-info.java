/** Lets a chamber change its processes in the browser: edit, check, approve, activate and migrate. */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "form",
            "form :: *",
            "history",
            "identity",
            "identity :: *",
            "initiative",
            "platform",
            "workflow",
            "workflow :: *"
        })
@Tables(
        owned = {"modelling_*"},
        published = "modelling_file")
@ApiTag(ApiSubject.MODELS)
@NullMarked
package org.hito.modelling;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
