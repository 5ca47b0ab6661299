package org.hito.platform.layout;

import java.util.List;
import java.util.Optional;

/** Supplies the signed-in user for the page layout. Implemented by the module that manages users. */
public interface LayoutUserProvider {
    Optional<Person> current();

    /**
     * @param roles role names such as {@code DIRECTOR}, translated by the message keys {@code Role.<NAME>}
     * @param guest whether the user sees only some of their own data, and only the menu entries that name one of their roles
     */
    record Person(String displayName, List<String> roles, boolean guest) {}
}
