package org.hito.identity.token;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.hito.platform.AsOfTime;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for API tokens. It compares their owner, scope and expiry with the audit
 * log to detect tampering.
 */
@Component
class TokenRecords implements RecordDeclaration {

    private static final String NAME = "token";
    private static final String PAGE = "/tokens";
    private static final List<String> FIELDS =
            List.of("owner", "tokenName", "tokenScope", "tokenExpiry", "tokenTopics", "tokenAreas");

    private final AuditedRows rows;

    TokenRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of(NAME, "access_token")
                .events(
                        IdentityAuditEvents.TOKEN_MADE,
                        IdentityAuditEvents.SERVICE_TOKEN_MADE,
                        IdentityAuditEvents.TOKEN_REVOKED)
                .shownOn(page -> page.equals(PAGE)
                        ? Optional.of(new DisplayedRecords(Set.of(AuditStream.SYSTEM), Set.of(NAME), it -> true, false))
                        : Optional.empty())
                // Tokens have no earlier versions.
                .comparedBy(() -> AsOfTime.read() == null ? List.of(comparison()) : List.of()));
    }

    /** A missing row is no difference, because revoking deletes it. Entries of earlier releases have only the id. */
    private Comparison comparison() {
        return new Comparison(
                        NAME,
                        Set.of(
                                IdentityAuditEvents.TOKEN_MADE,
                                IdentityAuditEvents.SERVICE_TOKEN_MADE,
                                IdentityAuditEvents.TOKEN_REVOKED),
                        List.of(NAME),
                        FIELDS,
                        Comparison.Match.COPY,
                        rows.of(PAGE + "#token-{id}", NAME, """
                                SELECT id AS token, person AS "owner", name AS "tokenName", scope AS "tokenScope",
                                  expires_at AS "tokenExpiry", to_json(topics) AS "tokenTopics:json",
                          to_json(areas) AS "tokenAreas:json"
                                FROM access_token
                                """),
                        (event, value) -> event.equals(IdentityAuditEvents.TOKEN_REVOKED)
                                ? Comparison.NOTHING
                                : Comparison.Reading.unlessErased(event, value))
                .since(FIELDS.toArray(String[]::new))
                .alwaysEntered();
    }
}
