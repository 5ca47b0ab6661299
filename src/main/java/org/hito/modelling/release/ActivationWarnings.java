package org.hito.modelling.release;

import java.util.List;

/** What an administrator should know before activating a release. The comparison of releases implements it. */
public interface ActivationWarnings {

    /** In the user's language. */
    List<String> beforeActivating(ModelRelease release);
}
