/** Draft minutes and the commands that edit, correct and share them. */
@NamedInterface("minutes")
@NullMarked
package org.hito.council.minutes.draft;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
