/**
 * The cluster initiative, its milestones, its team and who may see it. The packages {@code event} and {@code lookup}
 * let domain modules cooperate without depending on each other.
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
            "identity :: account",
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
