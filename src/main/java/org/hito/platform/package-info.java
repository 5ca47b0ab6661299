/**
 * Infrastructure that every module uses: the current user, permissions, errors, paging, the clock and the page layout.
 * It also starts the database, writes backups and reads the tables as of a past date.
 */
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
