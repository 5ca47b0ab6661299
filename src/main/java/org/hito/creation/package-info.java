/**
 * Leads a new initiative through the four phases of the method. Each phase builds a dossier, which the council approves
 * at a milestone.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "document",
            "document :: *",
            "finance :: *",
            "form",
            "form :: *",
            "identity",
            "identity :: *",
            "initiative",
            "initiative :: document",
            "organisation",
            "organisation :: *",
            "platform",
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"creation_*"})
@ApiTag(ApiSubject.INITIATIVES)
@NullMarked
package org.hito.creation;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
