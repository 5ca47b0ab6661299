package org.hito.project.group;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.SearchScope;
import org.hito.audit.record.Searchable;
import org.hito.platform.CurrentUser;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroups;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type for working groups. */
@Component
class GroupRecords implements RecordDeclaration {

    private final ProjectAccess access;

    GroupRecords(ProjectAccess access) {
        this.access = access;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("group", "project_group")
                .notCompared(
                        "working groups and their members",
                        "Their entries hold only the changes of members, not the resulting list.")
                .liveTable(LiveTable.of("working-groups", "project_group it", "/groups/{it.id}")
                        .visibleIf(GroupRecords::seesGroup)
                        .initiative("it.initiative")
                        .text("name", "it.theme")
                        .integer(
                                "members",
                                "(SELECT count(*) FROM project_group_member m WHERE m.working_group = it.id)")
                        .flag("active", "it.closed_at IS NULL")
                        .time("formedAt", "it.formed_at"))
                .readableBy(READERS)
                .searchable(Searchable.of("group", "project_group it", "it.theme", "/groups/{it.id}")
                        .visibleIf(GroupRecords::seesGroup))
                .events(
                        ProjectAuditEvents.GROUP_CHANGED,
                        ProjectAuditEvents.GROUP_CLOSED,
                        ProjectAuditEvents.GROUP_FORMED)
                .annullable("group", ProjectAuditEvents.GROUP_ANNULLED)
                .with(PublishedEvents.of("group", "/records/group/{record}", "record=group")
                        .on("corrected", ProjectAuditEvents.GROUP_CHANGED)
                        .visibleToTeam())
                .ownedBy("initiative")
                .page("/groups/{id}")
                .listedOn("/initiatives/{id}/groups")
                .titledBy("theme")
                .linkedBy("group", 150, access::group));
    }

    /** {@link ChangeWorkingGroup} corrects a group, so this only annuls it. */
    @Bean
    static RowCorrections groupRegister(
            Registers registers, ProjectAccess access, WorkingGroups groups, CurrentUser currentUser) {
        return registers
                .corrections("group")
                .titledBy("it.theme")
                .shownOn("/groups/{it.id}")
                .listedOn("/initiatives/{it.initiative}/groups")
                .readableBy(row -> access.seesWorkOf(row.initiative())
                        || groups.groupsOf(currentUser.person()).contains(row.id()))
                .writableBy(row -> access.permissionToFormGroups(row.initiative()))
                .parts("project_group_member");
    }

    private static String seesGroup(SearchScope scope) {
        return scope.worksIn("it.initiative")
                + " OR it.id IN (SELECT working_group FROM project_group_member WHERE person = :person)";
    }
}
