/** What whoever runs Hito has to know and to mend: steps that the process has given up, a disk that fills up, people who wait for access. */
@ApplicationModule(
        allowedDependencies = {
            "keeping",
            "inbox",
            "engine",
            "identity",
            "identity :: provider",
            "audit",
            "audit :: copy",
            "audit :: record",
            "platform"
        })
@NullMarked
package org.hito.admin;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
