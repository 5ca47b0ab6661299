/**
 * What a community decides about itself: each module that follows such a decision publishes it as a
 * {@link org.hito.identity.community.CommunitySetting}, and finds it seen, changed and on record here.
 */
@NamedInterface("community")
@ApiTag(ApiSubject.ADMINISTRATION)
@NullMarked
package org.hito.identity.community;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
