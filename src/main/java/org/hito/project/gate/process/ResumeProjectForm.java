package org.hito.project.gate.process;

import org.jspecify.annotations.Nullable;

/** The form data for resuming a project that is on hold. */
record ResumeProjectForm(@Nullable String held, String grounds) {}
