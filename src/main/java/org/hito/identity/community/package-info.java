/**
 * The community's settings. A module declares each of its settings as a {@link org.hito.identity.community.CommunitySetting}
 * bean; this package displays, changes and audits them.
 */
@NamedInterface("community")
@ApiTag(ApiSubject.ADMINISTRATION)
@NullMarked
package org.hito.identity.community;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
