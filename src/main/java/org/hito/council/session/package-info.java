/**
 * A session of a body: its aggregate, storage and access rule. A session stores its attendance and shows of hands;
 * votes, recusals and conditions belong to their round and are never copied. The subpackages hold the commands, by
 * subject. This package owns the process model {@code council-session}.
 */
@NamedInterface("session")
@ApiTag(ApiSubject.SESSIONS)
@NullMarked
package org.hito.council.session;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
