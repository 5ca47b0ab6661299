package org.hito.admin.invitation;

/** What a column of a list of people can hold. */
public enum PeopleColumn {
    NAME,
    SURNAME,
    EMAIL,
    ROLES
}
