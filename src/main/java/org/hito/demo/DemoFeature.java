package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import org.hito.demo.DatedActions.Action;

/** Adds one feature's sample data to the demonstration. Its commands run between those of the story, in order of their dates. */
interface DemoFeature {

    /** @param today the day of the first start; every command needs an earlier date */
    List<Action> acts(LocalDate today);
}
