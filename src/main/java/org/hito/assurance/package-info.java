/**
 * Tools for auditors: searching the audit log, red flags, integrity checks and findings. It also exports proofs that
 * can be verified without this server.
 */
@ApplicationModule(
        allowedDependencies = {
            "annulment",
            "annulment :: batch",
            "audit",
            "audit :: record",
            "audit :: search",
            "command",
            "council",
            "council :: body",
            "council :: condition",
            "council :: decision",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "creation :: dossier",
            "document",
            "finance",
            "finance :: ledger",
            "form",
            "history",
            "history :: web",
            "identity",
            "identity :: account",
            "identity :: erasure",
            "identity :: token",
            "initiative",
            "initiative :: document",
            "initiative :: list",
            "initiative :: page",
            "notification",
            "platform",
            "project",
            "project :: decision",
            "project :: register",
            "workflow",
            "workflow :: engine",
            "workflow :: history",
            "workflow :: task"
        })
@Tables(owned = {"finding*", "portfolio_clue*"})
@ApiTag(ApiSubject.AUDIT)
@NullMarked
package org.hito.assurance;

import org.hito.platform.Tables;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
