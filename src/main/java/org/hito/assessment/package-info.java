/**
 * Assessments: answers the questionnaire of a quality label or a funder from an initiative's records. It reads only the live
 * tables (flat reporting tables), so it depends on no domain module.
 */
@ApplicationModule(
        allowedDependencies = {
            "audit",
            "audit :: record",
            "command",
            "document",
            "identity",
            "initiative",
            "initiative :: document",
            "initiative :: page",
            "integration :: table",
            "platform",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(
        owned = {"assessment_*"},
        published = "assessment_questionnaire")
@ApiTag(ApiSubject.ASSESSMENTS)
@NullMarked
package org.hito.assessment;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
