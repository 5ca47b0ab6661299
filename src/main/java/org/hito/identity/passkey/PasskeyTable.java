package org.hito.identity.passkey;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.web.webauthn.api.AuthenticatorTransport;
import org.springframework.security.web.webauthn.api.Bytes;
import org.springframework.security.web.webauthn.api.CredentialRecord;
import org.springframework.security.web.webauthn.api.ImmutableCredentialRecord;
import org.springframework.security.web.webauthn.api.ImmutablePublicKeyCose;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialType;
import org.springframework.security.web.webauthn.management.UserCredentialRepository;
import org.springframework.stereotype.Component;

/** SQL access to passkeys. A person's WebAuthn user handle is the bytes of their id. */
@Component
class PasskeyTable implements UserCredentialRepository {

    private static final Rows<Passkey> ROW = Rows.of(Passkey.class);

    private final JdbcClient jdbc;
    private final Clock clock;

    PasskeyTable(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    static Bytes handle(UUID person) {
        return new Bytes(ByteBuffer.allocate(16)
                .putLong(person.getMostSignificantBits())
                .putLong(person.getLeastSignificantBits())
                .array());
    }

    static UUID person(Bytes handle) {
        ByteBuffer bytes = ByteBuffer.wrap(handle.getBytes());
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    List<Passkey> of(UUID person) {
        return jdbc.sql("SELECT id, label, made_at, used_at FROM passkey WHERE person = ? ORDER BY made_at, id")
                .param(person)
                .query(ROW)
                .list();
    }

    boolean rename(UUID person, UUID id, String label) {
        return jdbc.sql("UPDATE passkey SET label = ? WHERE person = ? AND id = ?")
                        .params(label, person, id)
                        .update()
                == 1;
    }

    void remove(UUID person, @Nullable UUID id) {
        jdbc.sql("DELETE FROM passkey WHERE person = :person AND (:id::uuid IS NULL OR id = :id)")
                .param("person", person)
                .param("id", id)
                .update();
    }

    @Override
    public void delete(Bytes credential) {
        jdbc.sql("DELETE FROM passkey WHERE credential = ?")
                .param(credential.getBytes())
                .update();
    }

    /** Stores a new passkey, or updates one that was just used. */
    @Override
    public void save(CredentialRecord key) {
        Bytes attestation = key.getAttestationObject();
        Bytes clientData = key.getAttestationClientDataJSON();
        jdbc.sql("""
                        INSERT INTO passkey (id, person, label, credential, public_key, signatures, verified, transports, backup_eligible,
                          backed_up, attestation, client_data, made_at)
                        VALUES (:id, :person, :label, :credential, :publicKey, :signatures, :verified, :transports, :eligible,
                          :backedUp, :attestation, :clientData, :now)
                        ON CONFLICT (credential) DO UPDATE SET signatures = excluded.signatures, verified = excluded.verified,
                          backed_up = excluded.backed_up, used_at = excluded.made_at WHERE passkey.person = excluded.person
                        """)
                .param("id", UUID.randomUUID())
                .param("person", person(key.getUserEntityUserId()))
                .param("label", key.getLabel())
                .param("credential", key.getCredentialId().getBytes())
                .param("publicKey", key.getPublicKey().getBytes())
                .param("signatures", key.getSignatureCount())
                .param("verified", key.isUvInitialized())
                .param(
                        "transports",
                        key.getTransports().stream()
                                .map(AuthenticatorTransport::getValue)
                                .toArray(String[]::new))
                .param("eligible", key.isBackupEligible())
                .param("backedUp", key.isBackupState())
                .param("attestation", attestation == null ? null : attestation.getBytes())
                .param("clientData", clientData == null ? null : clientData.getBytes())
                .param("now", Timestamp.from(clock.instant()))
                .update();
    }

    @Override
    public @Nullable CredentialRecord findByCredentialId(Bytes credential) {
        return jdbc.sql("SELECT * FROM passkey WHERE credential = ?")
                .param(credential.getBytes())
                .query(PasskeyTable::record)
                .optional()
                .orElse(null);
    }

    @Override
    public List<CredentialRecord> findByUserId(Bytes person) {
        return jdbc.sql("SELECT * FROM passkey WHERE person = ?")
                .param(person(person))
                .query(PasskeyTable::record)
                .list();
    }

    private static CredentialRecord record(ResultSet row, int n) throws SQLException {
        Timestamp used = row.getTimestamp("used_at");
        Timestamp made = row.getTimestamp("made_at");
        return ImmutableCredentialRecord.builder()
                .credentialType(PublicKeyCredentialType.PUBLIC_KEY)
                .credentialId(new Bytes(row.getBytes("credential")))
                .userEntityUserId(handle(row.getObject("person", UUID.class)))
                .publicKey(new ImmutablePublicKeyCose(row.getBytes("public_key")))
                .signatureCount(row.getLong("signatures"))
                .uvInitialized(row.getBoolean("verified"))
                .transports(Arrays.stream((String[]) row.getArray("transports").getArray())
                        .map(AuthenticatorTransport::valueOf)
                        .collect(Collectors.toSet()))
                .backupEligible(row.getBoolean("backup_eligible"))
                .backupState(row.getBoolean("backed_up"))
                .attestationObject(new Bytes(row.getBytes("attestation")))
                .attestationClientDataJSON(new Bytes(row.getBytes("client_data")))
                .label(row.getString("label"))
                .created(made.toInstant())
                .lastUsed((used == null ? made : used).toInstant())
                .build();
    }
}
