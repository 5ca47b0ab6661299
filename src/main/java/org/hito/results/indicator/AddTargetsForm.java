package org.hito.results.indicator;

import java.util.List;

/** The form data for adding targets to an indicator. */
record AddTargetsForm(List<Target> targets) {}
