package org.hito.identity.erasure;

/**
 * Supplies the names and contact details of the people and organisations in one module. When a person's data are erased, a
 * name stays in free text if it could also mean one of these.
 */
public interface NamesakeSource {

    /** SQL that selects {@code id}, {@code name}, {@code mail} and {@code phone}. The last three may be null. */
    String query();
}
