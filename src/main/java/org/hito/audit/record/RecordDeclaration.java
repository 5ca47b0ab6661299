package org.hito.audit.record;

import java.util.List;

/**
 * Declares the record types of one feature. Implement it in a component of the feature's own package, named {@code *Records}.
 *
 * <p>The jar's {@code check} and {@code restore} commands read the declarations without starting the application. A declaration may
 * therefore pass method references to other components, but must not call them while it is being built.
 */
public interface RecordDeclaration {

    /** Called once. */
    List<RecordType<?>> recordTypes();
}
