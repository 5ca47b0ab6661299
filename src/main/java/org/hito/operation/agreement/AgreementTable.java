package org.hito.operation.agreement;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the versions and signatures of members' agreements. Both are append-only. */
@Component
class AgreementTable {

    private static final Rows<Agreement> TEXT = Rows.of(Agreement.class);
    private static final Rows<Signature> SIGNATURE = Rows.of(Signature.class);

    private final JdbcClient jdbc;

    AgreementTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The current version. */
    Optional<Agreement> last(UUID initiative) {
        return jdbc.sql("SELECT * FROM operation_agreement WHERE initiative = ? ORDER BY version DESC LIMIT 1")
                .param(initiative)
                .query(TEXT)
                .optional();
    }

    /** The signatures of all versions, newest first. After a merge they belong to the surviving organisation. */
    List<Signature> signatures(UUID initiative) {
        return jdbc.sql("""
                        SELECT s.id, s.initiative, s.version, coalesce(o.merged_into, o.id) AS organisation, s.signer, s.signed_on, s.on_paper,
                          s.evidence, s.person, s.at
                        FROM operation_signature s JOIN organisation_view o ON o.id = s.organisation
                        WHERE s.initiative = ? ORDER BY s.version DESC, s.at DESC, s.id
                        """).param(initiative).query(SIGNATURE).list();
    }

    void add(Agreement it) {
        try {
            jdbc.sql("INSERT INTO operation_agreement (initiative, version, text, person, at) VALUES (?, ?, ?, ?, ?)")
                    .params(it.initiative(), it.version(), it.text(), it.person(), Timestamp.from(it.at()))
                    .update();
        } catch (DuplicateKeyException sameVersion) {
            throw StateConflict.harmless("problem.agreement-changed");
        }
    }

    void add(Signature it) {
        try {
            jdbc.sql("""
                            INSERT INTO operation_signature (id, initiative, version, organisation, signer, signed_on, on_paper, evidence, person, at)
                            VALUES (:id, :initiative, :version, :organisation, :signer, :signed, :paper, :evidence, :person, :at)
                            """)
                    .param("id", it.id())
                    .param("initiative", it.initiative())
                    .param("version", it.version())
                    .param("organisation", it.organisation())
                    .param("signer", it.signer())
                    .param("signed", it.signedOn())
                    .param("paper", it.onPaper())
                    .param("evidence", it.evidence().toArray(String[]::new))
                    .param("person", it.person())
                    .param("at", Timestamp.from(it.at()))
                    .update();
        } catch (DuplicateKeyException signed) {
            throw StateConflict.harmless("problem.agreement-signed");
        }
    }
}
