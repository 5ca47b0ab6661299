package org.hito.operation.representation;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.springframework.stereotype.Component;

/** Declares what an initiative advocates before public bodies. Each change adds a version. */
@Component
class RepresentationRecords implements RecordDeclaration {

    private static final String FILES = "SELECT id, initiative, evidence AS files FROM operation_representation r";
    private static final String LATEST_FILES =
            FILES + " WHERE version = (SELECT max(version) FROM operation_representation WHERE id = r.id)";

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("representation", "operation_representation")
                .readableBy(READERS)
                .searchable(Searchable.of(
                                "representation",
                                "(SELECT * FROM operation_representation r WHERE version ="
                                        + " (SELECT max(version) FROM operation_representation WHERE id = r.id)) it",
                                "it.topic",
                                "/representations/{it.id}")
                        .matching("it.topic || ' ' || it.forum")
                        .noting("it.forum"))
                .events("operation.representation-changed", "operation.representation-recorded")
                .retainedAs(DECISIONS)
                .ownedBy("initiative")
                .page("/representations/{id}")
                .listedOn("/initiatives/{id}/representation")
                .titledBy("topic")
                .files(PageFiles.of("/representations/{id}", LATEST_FILES))
                .files(PageFiles.of("/representations/{id}/change", LATEST_FILES))
                .evidence(FILES));
    }
}
