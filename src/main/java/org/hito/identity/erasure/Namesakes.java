package org.hito.identity.erasure;

/** People and organisations of another module. Erasure leaves a word in free text if it could also mean one of them. */
public interface Namesakes {

    /** SQL that selects {@code id}, {@code name}, {@code mail} and {@code phone}. The last three may be null. */
    String query();
}
