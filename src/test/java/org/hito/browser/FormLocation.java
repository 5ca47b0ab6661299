package org.hito.browser;

import java.util.UUID;

/** The paths at which a person opens a form that has no task. */
record FormLocation(UUID person, String page, String api) {}
