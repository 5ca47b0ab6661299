/** Read models of a project: its page, the frozen project sheet for deciders, and its documents. */
@NamedInterface("paper")
@NullMarked
package org.hito.project.paper;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
