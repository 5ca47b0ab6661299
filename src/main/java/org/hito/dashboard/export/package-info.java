/** The export of lists to XLSX and CSV. */
@ApiTag(ApiSubject.RESULTS)
@NullMarked
package org.hito.dashboard.export;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
