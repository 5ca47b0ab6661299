/**
 * What people look at across the modules: home, initiatives, history, live diagrams, search and the auditor's pages. It
 * reads only; whatever is changed from one of its pages is done by a use case of the module that owns it.
 */
@ApplicationModule(
        allowedDependencies = {
            "project :: money",
            "project :: paper",
            "project :: register",
            "business :: anchor",
            "business :: encounter",
            "business :: need",
            "business :: network",
            "actor :: enrolment",
            "actor :: funding",
            "actor :: register",
            "actor :: service",
            "results :: indicator",
            "council :: advisory",
            "council :: agenda",
            "council :: ahead",
            "council :: body",
            "council :: condition",
            "council :: decision",
            "council :: item",
            "council :: minutes",
            "council :: round",
            "council :: rule",
            "council :: session",
            "inbox",
            "document",
            "initiative",
            "engine",
            "engine :: history",
            "form",
            "community",
            "identity",
            "audit",
            "audit :: record",
            "platform"
        })
@NullMarked
package org.hito.dashboard;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
