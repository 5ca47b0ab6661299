package org.hito.operation.representation;

import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.RetentionClass.DECISIONS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.operation.OperationAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type of representations: issues that an initiative raises with a government for its firms. Each change
 * adds a version.
 */
@Component
class RepresentationRecords implements RecordDeclaration {

    private static final String FILES = "SELECT id, initiative, evidence AS files FROM operation_representation r";
    private static final String LATEST_FILES =
            FILES + " WHERE version = (SELECT max(version) FROM operation_representation WHERE id = r.id)";

    private final AuditedRows rows;

    RepresentationRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("representation", "operation_representation")
                .notCompared(
                        "the mandate, position, meetings, result and earlier versions of an advocacy record",
                        "The log holds them only as form answers. Topic, forum and outcome are compared.")
                .readableBy(READERS)
                .searchable(Searchable.of(
                                "representation",
                                "(SELECT * FROM operation_representation r WHERE version ="
                                        + " (SELECT max(version) FROM operation_representation WHERE id = r.id)) it",
                                "it.topic",
                                "/representations/{it.id}")
                        .matching("it.topic || ' ' || it.forum")
                        .noting("it.forum"))
                .events(OperationAuditEvents.REPRESENTATION_CHANGED, OperationAuditEvents.REPRESENTATION_RECORDED)
                .retainedAs(DECISIONS)
                .ownedBy("initiative")
                .page("/representations/{id}")
                .listedOn("/initiatives/{id}/representation")
                .titledBy("topic")
                .comparedBy(this::comparisons)
                .files(PageFiles.of("/representations/{id}", LATEST_FILES))
                .files(PageFiles.of("/representations/{id}/change", LATEST_FILES))
                .evidence(FILES));
    }

    /** The latest version, which is the one that pages show first. */
    private List<Comparison> comparisons() {
        List<String> fields = List.of("topic", "forum", "outcome", Comparison.AUTHOR);
        return List.of(new Comparison(
                        "representation",
                        Set.of(
                                OperationAuditEvents.REPRESENTATION_CHANGED,
                                OperationAuditEvents.REPRESENTATION_RECORDED),
                        List.of("representation"),
                        fields,
                        Match.LAST,
                        rows.of("/representations/{id}", "representation", """
                                SELECT initiative, id AS representation, topic, forum, outcome, person AS actor
                                FROM operation_representation r
                                WHERE version = (SELECT max(version) FROM operation_representation WHERE id = r.id)
                                """),
                        Reading::unlessErased)
                .since(fields.toArray(String[]::new))
                .alwaysEntered());
    }
}
