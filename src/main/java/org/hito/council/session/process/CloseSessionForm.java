package org.hito.council.session.process;

import org.jspecify.annotations.Nullable;

/** The form that closes a session, with an optional last remark. */
record CloseSessionForm(@Nullable String remark) {}
