/** The delegates of {@code request-vote}, and the tasks of requests. */
@NullMarked
package org.hito.request.process;

import org.jspecify.annotations.NullMarked;
