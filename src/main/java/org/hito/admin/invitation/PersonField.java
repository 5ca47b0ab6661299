package org.hito.admin.invitation;

/** The fields to which the columns of an uploaded list of people can be mapped. */
enum PersonField {
    FULL_NAME(PeopleColumn.NAME),
    /** A plain "Name", which may be the whole name or the given names. */
    NAME(PeopleColumn.NAME),
    FIRST_NAME(PeopleColumn.NAME),
    MIDDLE_NAME(PeopleColumn.NAME),
    SURNAME(PeopleColumn.SURNAME),
    SECOND_SURNAME(PeopleColumn.SURNAME),
    EMAIL(PeopleColumn.EMAIL),
    ROLES(PeopleColumn.ROLES),
    /** A council seat. */
    SEAT(PeopleColumn.SEAT);

    private final PeopleColumn group;

    PersonField(PeopleColumn group) {
        this.group = group;
    }

    PeopleColumn group() {
        return group;
    }
}
