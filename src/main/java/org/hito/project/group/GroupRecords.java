package org.hito.project.group;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.project.register.ProjectAccess;
import org.springframework.stereotype.Component;

/** Declares working groups. */
@Component
class GroupRecords implements RecordDeclaration {

    private final ProjectAccess access;

    GroupRecords(ProjectAccess access) {
        this.access = access;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("group", "project_group")
                .readableBy(READERS)
                .searchable(
                        Searchable.of("group", "project_group it", "it.theme", "/groups/{it.id}")
                                .visibleIf(
                                        scope -> scope.worksIn("it.initiative")
                                                + " OR it.id IN (SELECT working_group FROM project_group_member WHERE person = :person)"))
                .events("project.group-changed", "project.group-closed", "project.group-formed")
                .ownedBy("initiative")
                .page("/groups/{id}")
                .listedOn("/initiatives/{id}/groups")
                .titledBy("theme")
                .linkedBy("group", 150, access::group));
    }
}
