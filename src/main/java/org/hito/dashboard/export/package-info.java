/** The export of lists to XLSX and CSV. */
@ApiTag(ApiSubject.RESULTS)
@NullMarked
package org.hito.dashboard.export;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
