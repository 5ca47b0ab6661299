/** Checks, stores and streams uploaded files. The initiative module decides who may upload and read them. */
@ApplicationModule(allowedDependencies = {"audit", "audit :: record", "platform"})
@Tables(
        owned = {"document", "document_text", "withdrawn_documents"},
        published = "withdrawn_documents")
@NullMarked
package org.hito.document;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
