/**
 * Stores uploaded evidence files and checks who may read them.
 */
@ApplicationModule(
        allowedDependencies = {"audit", "audit :: *", "command", "identity", "identity :: *", "initiative", "platform"})
@Tables(owned = {"document"})
@NullMarked
package org.hito.document;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
