/** Infrastructure that every module uses. This package has the current user, permissions, the clock and a request's own state. */
@ApplicationModule(
        allowedDependencies = {},
        type = ApplicationModule.Type.OPEN)
@Tables(
        owned = {"idempotency_key", "past_begin", "program_version", "upgrade_step"},
        published = {"past_begin"})
@NullMarked
package org.hito.platform;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
