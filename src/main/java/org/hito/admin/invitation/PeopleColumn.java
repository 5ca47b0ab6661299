package org.hito.admin.invitation;

/** The column types of an uploaded list of people, as the API names them. */
public enum PeopleColumn {
    NAME,
    SURNAME,
    EMAIL,
    ROLES,
    SEAT
}
