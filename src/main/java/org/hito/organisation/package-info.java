/**
 * The register of organisations and their contacts. It records how they take part in initiatives.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "command",
            "form",
            "form :: typed",
            "identity",
            "identity :: account",
            "identity :: community",
            "identity :: erasure",
            "initiative",
            "initiative :: event",
            "initiative :: list",
            "initiative :: lookup",
            "initiative :: page",
            "platform",
            "spreadsheet :: file",
            "spreadsheet :: mapping",
            "spreadsheet :: table",
            "spreadsheet :: upload",
            "spreadsheet :: value",
            "workflow :: correction",
            "workflow :: engine",
            "workflow :: paste",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(
        owned = {"actor*", "enrolment", "organisation*"},
        published = {"actor_standing"})
@ApiTag(ApiSubject.ORGANISATIONS)
@NullMarked
package org.hito.organisation;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
