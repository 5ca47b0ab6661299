/** Annuls records that were entered by mistake. A module makes its record type annullable with an {@code Annullable} bean. */
@ApplicationModule(allowedDependencies = {"audit", "audit :: record", "command", "form", "platform"})
@Tables(
        owned = {"annulment", "import_*"},
        published = {"annulment", "import_item"})
@ApiTag(ApiSubject.CORRECTIONS)
@NullMarked
package org.hito.annulment;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
