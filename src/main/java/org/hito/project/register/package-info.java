/** The project aggregate and its storage, with working groups, gate deciders and access rules. */
@NamedInterface("register")
@NullMarked
package org.hito.project.register;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
