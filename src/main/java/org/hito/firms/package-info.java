/**
 * What firms get out of an initiative: what they need, what answers it, and what that brought them. It owns the model of
 * {@code bpmn/business} and the forms of {@code forms/business}.
 */
@ApplicationModule(
        allowedDependencies = {
            "project :: register",
            "actor :: contact",
            "actor :: enrolment",
            "actor :: overview",
            "actor :: register",
            "actor :: service",
            "document",
            "inbox",
            "initiative",
            "community",
            "engine",
            "form",
            "identity",
            "audit",
            "audit :: record",
            "platform"
        })
@NullMarked
package org.hito.firms;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
