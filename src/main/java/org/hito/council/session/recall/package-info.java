/** Takes matters off agendas when their submitter recalls them or their subject ends. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.recall;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
