/** The lists on a form's page: it adds pasted and carried rows to them, and says where their rows come from. */
@NamedInterface("list")
@NullMarked
package org.hito.workflow.list;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
