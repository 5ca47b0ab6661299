/** The pages and the API of regional goals. */
@ApiTag(ApiSubject.OPERATION)
@NullMarked
package org.hito.dashboard.goal.web;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
