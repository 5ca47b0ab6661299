/**
 * Generates minutes from the data of a session and its rounds, numbered without gaps in each body. The chair approves them,
 * and the chair and secretary sign them. After that they never change: a correction creates additional minutes, linked both
 * ways.
 */
@NamedInterface("minutes")
@ApiTag(ApiSubject.SESSIONS)
@NullMarked
package org.hito.council.minutes;

import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
