/** Bodies, their members and their voting rules. Seats are dated and never deleted. */
@NamedInterface("body")
@ApiTag(ApiSubject.COUNCILS)
@NullMarked
package org.hito.council.body;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
