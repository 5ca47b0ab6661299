/** What was answered before and is asked again: a form begins with it, says where it comes from, and takes another answer. */
@NamedInterface("known")
@NullMarked
package org.hito.workflow.known;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
