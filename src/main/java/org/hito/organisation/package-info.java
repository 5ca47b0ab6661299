/**
 * The register of organisations and their contacts. It records how they take part in initiatives.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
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
            "spreadsheet :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(
        owned = {"actor*", "enrolment", "organisation*"},
        published = {"actor_standing"})
@ApiTag(ApiSubject.ORGANISATIONS)
@NullMarked
package org.hito.organisation;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
