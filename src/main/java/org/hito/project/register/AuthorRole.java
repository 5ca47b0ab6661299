package org.hito.project.register;

import java.util.List;

/** The kinds of work that make a person an author of a project. */
@SuppressWarnings("ImmutableEnumChecker")
public enum AuthorRole {
    PROPOSED(),
    REVISED("revise-idea", ProjectModels.SMALL_PROPOSAL),
    FORMULATED("formulate-project");

    private final List<String> forms;

    AuthorRole(String... forms) {
        this.forms = List.of(forms);
    }

    /** The forms of the tasks for this work. The initial proposal has no task. */
    List<String> forms() {
        return forms;
    }
}
