/**
 * Tools for auditors: searching the audit log, red flags, integrity checks and findings. It also exports proofs that
 * can be verified without this server.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "audit",
            "audit :: *",
            "command",
            "council",
            "council :: *",
            "creation",
            "creation :: *",
            "document",
            "document :: *",
            "finance :: *",
            "form",
            "form :: *",
            "history",
            "history :: web",
            "identity",
            "identity :: *",
            "initiative",
            "initiative :: document",
            "notification",
            "organisation",
            "organisation :: *",
            "platform",
            "project",
            "project :: *",
            "workflow",
            "workflow :: *"
        })
@Tables(owned = {"finding*", "portfolio_clue*"})
@ApiTag(ApiSubject.AUDIT)
@NullMarked
package org.hito.assurance;

import org.hito.platform.Tables;
import org.hito.platform.web.ApiSubject;
import org.hito.platform.web.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
