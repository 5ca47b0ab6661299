package org.hito.organisation.enrolment.process;

import org.jspecify.annotations.Nullable;

/** The form that declares which of two initiatives is a firm's primary one. */
record DeclarePrimaryIdentityForm(@Nullable String firm, String primaryInitiative, String fit) {}
