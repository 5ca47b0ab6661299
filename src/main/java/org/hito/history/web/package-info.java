/** Pages and REST endpoints that show the history. None of them changes anything. */
@NamedInterface("web")
@NullMarked
package org.hito.history.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
