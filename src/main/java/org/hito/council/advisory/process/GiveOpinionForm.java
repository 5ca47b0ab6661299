package org.hito.council.advisory.process;

import org.hito.council.advisory.Opinion;

/** The form with an adviser's opinion. */
record GiveOpinionForm(Opinion opinion, String grounds) {}
