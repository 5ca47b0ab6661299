/**
 * Minutes of sessions and written votes, numbered without gaps in each body: their record, storage and access rule. The
 * subpackages follow their life: {@code text} generates them, {@code draft} edits them, {@code approval} and
 * {@code signing} make them final.
 */
@NamedInterface("minutes")
@ApiTag(ApiSubject.SESSIONS)
@NullMarked
package org.hito.council.minutes;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
