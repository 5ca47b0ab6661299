package org.hito.platform.layout;

/** Counts the signed-in user's urgent tasks for the page layout. Implemented by the module that stores the tasks. */
public interface OpenTaskCounter {
    int ofCurrentPerson();
}
