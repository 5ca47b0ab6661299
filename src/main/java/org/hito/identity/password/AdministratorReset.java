package org.hito.identity.password;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.OfflineAuditLog;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.SecretToken;
import org.hito.identity.account.PasswordChange;
import org.hito.platform.MovableClock;
import org.hito.platform.startup.StartupRefused;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Restores a locked-out administrator's access: creates a one-time link for setting a password, and removes their
 * passkeys. The server's operator runs it without starting the application.
 */
public final class AdministratorReset {

    public static final Duration LIFETIME = Duration.ofHours(1);

    /** @param path of the page that sets a new password, once */
    public record Reset(String path, int removedPasskeys) {}

    private record Administrator(UUID id, String username, String displayName) {}

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final MovableClock clock = new MovableClock();
    private final AuditLog auditLog;

    public AdministratorReset(Path data, DataSource database) {
        JdbcTemplate template = new JdbcTemplate(database);
        this.jdbc = JdbcClient.create(template);
        this.transaction = new TransactionTemplate(new DataSourceTransactionManager(database));
        this.auditLog = OfflineAuditLog.open(data, template, clock);
    }

    /** @param operator the operating system's user, for the audit log */
    public Reset reset(String username, String operator) {
        Administrator administrator = find(username.strip().toLowerCase(Locale.ROOT));
        PasswordChange.Link link =
                new PasswordChange.Link(SecretToken.random(), clock.instant().plus(LIFETIME));
        return Objects.requireNonNull(transaction.execute(status -> {
            link.store(jdbc, administrator.id(), false);
            int passkeys = jdbc.sql("DELETE FROM passkey WHERE person = ?")
                    .param(administrator.id())
                    .update();
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.ADMINISTRATOR_RESET)
                    .with("person", administrator.id().toString())
                    .with("name", administrator.displayName())
                    .with("serverUser", operator)
                    .with("removedPasskeys", passkeys));
            return new Reset(link.path(), passkeys);
        }));
    }

    private Administrator find(String username) {
        List<Administrator> all = jdbc.sql("""
                        SELECT p.id, p.username, p.display_name FROM person p JOIN person_role r ON r.person = p.id
                        WHERE r.role = 'ADMINISTRATOR' AND p.enabled AND NOT p.service ORDER BY p.username
                        """).query(Administrator.class).list();
        if (all.isEmpty()) {
            throw new StartupRefused(
                    "This installation has no administrator yet. Start the server and open /first-administrator.");
        }
        return all.stream()
                .filter(it -> it.username().equals(username))
                .findFirst()
                .orElseThrow(() -> new StartupRefused(
                        "'%s' is not an active administrator. Nothing was changed. The administrators are: %s."
                                .formatted(
                                        username,
                                        all.stream()
                                                .map(Administrator::username)
                                                .collect(Collectors.joining(", ")))));
    }
}
