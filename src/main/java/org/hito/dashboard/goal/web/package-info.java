/** The pages and the API of regional goals. */
@ApiTag(ApiSubject.OPERATION)
@NullMarked
package org.hito.dashboard.goal.web;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
