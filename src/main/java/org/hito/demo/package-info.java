/**
 * Builds the demonstration data by running the real use cases with a moved clock. No other module depends on it.
 */
@ApplicationModule(
        allowedDependencies = {
            "assessment :: answer",
            "assessment :: questionnaire",
            "command",
            "council :: advisory",
            "council :: body",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "creation :: phase",
            "creation :: progress",
            "creation :: registration",
            "creation :: revision",
            "document",
            "finance :: contribution",
            "finance :: ledger",
            "finance :: receivable",
            "firms :: anchor",
            "firms :: commitment",
            "firms :: deal",
            "firms :: directory",
            "firms :: event",
            "firms :: market",
            "firms :: need",
            "firms :: network",
            "firms :: question",
            "firms :: referral",
            "firms :: service",
            "form",
            "identity",
            "identity :: account",
            "identity :: community",
            "initiative",
            "initiative :: document",
            "initiative :: list",
            "operation :: goal",
            "operation :: outreach",
            "organisation :: activity",
            "organisation :: contact",
            "organisation :: enrolment",
            "organisation :: register",
            "organisation :: sheet",
            "platform",
            "project :: group",
            "project :: money",
            "project :: proposal",
            "project :: register",
            "publication :: version",
            "request",
            "results :: base",
            "results :: change",
            "results :: design",
            "results :: importing",
            "results :: indicator",
            "results :: measurement",
            "spreadsheet :: mapping",
            "spreadsheet :: upload",
            "workflow :: engine",
            "workflow :: task",
            "workflow :: teamwork"
        })
@Tables(owned = {"demo_*"})
@NullMarked
package org.hito.demo;

import org.hito.platform.Tables;
import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
