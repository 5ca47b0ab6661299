/**
 * The cluster initiative, its team and who may see it. It also holds the events and interfaces through which domain
 * modules cooperate without depending on each other.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: record",
            "command",
            "document",
            "form",
            "identity",
            "identity :: community",
            "platform"
        })
@Tables(
        owned = {"initiative*", "team_today"},
        published = {"team_today"})
@NullMarked
package org.hito.initiative;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
