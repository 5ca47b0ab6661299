package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import org.hito.demo.DatedActions.Action;

/**
 * Adds one feature's sample data to the demo. Its commands run in date order, interleaved with those of the main demo
 * script.
 */
interface DemoFeature {

    /** @param today the day of the first start; every command needs an earlier date */
    List<Action> acts(LocalDate today);
}
