package org.hito.results.reading;

import java.util.List;
import java.util.UUID;

/**
 * Supplies the names of the indicators that an operating initiative's planned work refers to, whether or not they are
 * measured yet.
 */
public interface PlannedIndicators {

    List<String> of(UUID initiative);
}
