/**
 * Stores uploaded evidence files and checks who may read them.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: *",
            "command",
            "identity",
            "identity :: *",
            "initiative",
            "platform"
        })
@Tables(
        owned = {"document", "withdrawn_documents"},
        published = "withdrawn_documents")
@ApiTag(ApiSubject.DOCUMENTS)
@NullMarked
package org.hito.document;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
