/** Read models of a project: its page, the frozen project sheet for deciders, and its documents. */
@NamedInterface("document")
@NullMarked
package org.hito.project.document;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
