package org.hito.modelling.release;

import java.util.List;

/**
 * Supplies the warnings that an administrator sees before activating a model release. The comparison of releases implements
 * it.
 */
public interface ActivationWarnings {

    /** In the user's language. */
    List<String> beforeActivating(ModelRelease release);
}
