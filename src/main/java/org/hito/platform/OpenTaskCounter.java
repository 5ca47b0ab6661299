package org.hito.platform;

/** Counts the signed-in user's open tasks for the page layout. Implemented by the module that stores the tasks. */
public interface OpenTaskCounter {
    int ofCurrentPerson();
}
