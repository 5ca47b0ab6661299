package org.hito.identity.invitation;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PeopleSheets;
import org.hito.identity.Role;
import org.hito.platform.BadInput;
import org.hito.platform.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Reads a spreadsheet of people and checks each line, before {@link SendInvitationList} invites them. */
@Component
public class InviteList {

    /** More people than any chamber has at work. */
    private static final int MOST = 2_000;

    private final PeopleSheets sheets;
    private final PeopleWords words;
    private final ListTable table;
    private final ListCheck check;
    private final People people;

    InviteList(PeopleSheets sheets, PeopleWords words, ListTable table, ListCheck check, People people) {
        this.sheets = sheets;
        this.words = words;
        this.table = table;
        this.check = check;
        this.people = people;
    }

    /** @param columns what each holds, from the left; null where the headings say it */
    @Transactional
    public PeopleList bring(String fileName, byte[] content, @Nullable List<@Nullable PeopleColumn> columns) {
        UUID me = people.require(Role.ADMINISTRATOR).id();
        PeopleSheets.Table read = sheets.read(fileName, content, words::known);
        if (read.lines().size() > MOST) {
            throw new TooLarge("problem.people-list-lines", MOST);
        }
        UUID id = UUID.randomUUID();
        table.add(
                new ListTable.Brought(
                        id,
                        read.fileName(),
                        read.header(),
                        told(read.header(), columns == null ? said(read.header()) : columns),
                        read.lines()),
                me);
        return read(id);
    }

    @Transactional
    public PeopleList read(UUID id) {
        return check.read(table.get(id, people.require(Role.ADMINISTRATOR).id()));
    }

    /** What the columns hold, where the headings did not say it. */
    @Transactional
    public PeopleList tell(UUID id, List<@Nullable PeopleColumn> columns) {
        table.tell(
                id, told(table.get(id, people.require(Role.ADMINISTRATOR).id()).header(), columns));
        return read(id);
    }

    /** What the headings say; of two that say the same, the first. */
    private List<@Nullable PeopleColumn> said(List<String> header) {
        List<@Nullable PeopleColumn> said = new ArrayList<>();
        for (String heading : header) {
            PeopleColumn column = words.column(heading);
            said.add(said.contains(column) ? null : column);
        }
        return said;
    }

    private static List<String> told(List<String> header, List<@Nullable PeopleColumn> columns) {
        List<String> told = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            PeopleColumn column = i < columns.size() ? columns.get(i) : null;
            String name = column == null ? "" : column.name();
            if (column != null && told.contains(name)) {
                throw new BadInput("problem.people-list-column-twice");
            }
            told.add(name);
        }
        return told;
    }
}
