package org.hito.project.register;

/** The kinds of work that make a person an author of a project. */
public enum AuthorRole {
    PROPOSED(""),
    REVISED("revise-idea"),
    FORMULATED("formulate-project");

    private final String form;

    AuthorRole(String form) {
        this.form = form;
    }

    /** The name of the form for this work; empty for the initial proposal. */
    String form() {
        return form;
    }
}
