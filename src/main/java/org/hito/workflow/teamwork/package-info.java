/** To-dos and comments within the team of an initiative. Only the team and auditors read them. */
@NamedInterface("teamwork")
@NullMarked
package org.hito.workflow.teamwork;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
