/**
 * Stores uploaded evidence files and checks who may read them.
 */
@ApplicationModule(
        allowedDependencies = {"audit", "audit :: *", "command", "identity", "identity :: *", "initiative", "platform"})
@Tables(owned = {"document"})
@ApiTag(ApiSubject.DOCUMENTS)
@NullMarked
package org.hito.document;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
