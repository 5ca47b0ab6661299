package org.hito.initiative.document;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.Aspect.Evidence;
import org.hito.audit.record.RecordTypes;
import org.hito.document.DocumentView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.RecordAccess;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets users who may read a record download the files attached to it as evidence. */
@Component
class EvidenceReadGrant implements ReadGrant, FileNamingTexts {

    private final RecordTypes types;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final JdbcClient jdbc;

    EvidenceReadGrant(RecordTypes types, Initiatives initiatives, InitiativeAccess access, JdbcClient jdbc) {
        this.types = types;
        this.initiatives = initiatives;
        this.access = access;
        this.jdbc = jdbc;
    }

    @Override
    public Stream<String> namingTexts() {
        return evidence(Sight.BODY).map("SELECT files::text FROM (%s) it WHERE it.initiative = :owner"::formatted);
    }

    private Stream<String> evidence(Sight sight) {
        return types.all().stream()
                .filter(it -> RecordAccess.allows(it, sight))
                .flatMap(it -> it.all(Evidence.class).stream())
                .map(Evidence::query);
    }

    @Override
    public boolean mayRead(DocumentView document) {
        Sight sight = access.sight(initiatives.get(document.initiative()));
        String anyEvidence = evidence(sight)
                .map(it -> "EXISTS (SELECT 1 FROM (%s) it WHERE it.initiative = :id AND strpos(files::text, :file) > 0)"
                        .formatted(it))
                .collect(Collectors.joining(" OR "));
        return !anyEvidence.isEmpty()
                && jdbc.sql("SELECT " + anyEvidence)
                        .param("id", document.initiative())
                        .param("file", document.id().toString())
                        .query(Boolean.class)
                        .single();
    }
}
