package org.hito.notification;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reports the state of the mail queue to administrators and auditors. It never exposes a mail's content. */
@Component
public class MailQueueMonitor implements MeterBinder {

    private final JdbcClient jdbc;
    private final MailTable mails;
    private final People people;
    private final NotificationSettings settings;
    private final PublicUrl publicUrl;
    private final @Nullable MailTransport transport;
    private final Clock clock;

    MailQueueMonitor(
            JdbcClient jdbc,
            MailTable mails,
            People people,
            NotificationSettings settings,
            PublicUrl publicUrl,
            ObjectProvider<MailTransport> transport,
            Clock clock) {
        this.jdbc = jdbc;
        this.mails = mails;
        this.people = people;
        this.settings = settings;
        this.publicUrl = publicUrl;
        this.transport = transport.getIfAvailable();
        this.clock = clock;
    }

    /**
     * @param door the mail server; {@code demo} if mails are only shown; null if none is configured and nobody is notified
     * @param publicUrl the base URL of links in mails
     * @param untold the number of events whose mails are not written yet
     * @param lastError the error of the latest failed mail
     * @param pausedUntil when the paused queue tries the server again; null if it is not paused
     * @param pauseReason why the queue is paused, as the name of a {@code FailureReason}; null if it is not paused
     */
    @Schema(name = "MailStanding")
    public record MailQueueStatus(
            @Nullable String door,
            String from,
            String publicUrl,
            int waiting,
            int refused,
            int sent,
            int untold,
            @Nullable Instant oldestWaiting,
            @Nullable Instant lastSent,
            @Nullable String lastError,
            @Nullable Instant pausedUntil,
            @Nullable String pauseReason) {

        public boolean failing() {
            return lastError != null;
        }
    }

    /**
     * A mail without its content.
     *
     * @param person empty for an organisation's contact, whose name only teams may see
     */
    public record QueuedMail(
            UUID id,
            String person,
            String kind,
            Instant at,
            Mail.State state,
            int tries,
            @Nullable Instant nextTry,
            @Nullable String lastError,
            @Nullable Instant sentAt) {}

    public MailQueueStatus status() {
        people.oversight().require();
        return jdbc.sql("""
                        SELECT count(*) FILTER (WHERE state = 'WAITING') AS waiting,
                          count(*) FILTER (WHERE state = 'REFUSED') AS refused,
                          count(*) FILTER (WHERE state = 'SENT') AS sent,
                          (SELECT count(*) FROM notification_outbox WHERE told_at IS NULL) AS untold,
                          min(at) FILTER (WHERE state = 'WAITING') AS oldest,
                          max(sent_at) AS last_sent,
                          (SELECT next_try FROM notification_pause) AS paused_until,
                          (SELECT reason FROM notification_pause) AS pause_reason,
                          coalesce(
                            (SELECT last_error FROM notification_mail WHERE state <> 'SENT' AND last_error IS NOT NULL ORDER BY next_try DESC LIMIT 1),
                            (SELECT last_error FROM notification_outbox WHERE told_at IS NULL AND last_error IS NOT NULL ORDER BY next_try DESC LIMIT 1)
                          ) AS last_error
                        FROM notification_mail
                        """)
                .query((row, n) -> new MailQueueStatus(
                        transport == null ? null : transport.name(),
                        settings.from(),
                        publicUrl.of(""),
                        row.getInt("waiting"),
                        row.getInt("refused"),
                        row.getInt("sent"),
                        row.getInt("untold"),
                        instant(row.getTimestamp("oldest")),
                        instant(row.getTimestamp("last_sent")),
                        row.getString("last_error"),
                        instant(row.getTimestamp("paused_until")),
                        row.getString("pause_reason")))
                .single();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Map<String, Object> row =
                jdbc.sql("""
                        SELECT count(*) FILTER (WHERE state = 'WAITING') AS waiting, count(*) FILTER (WHERE state = 'REFUSED') AS refused,
                          coalesce(extract(epoch FROM CAST(? AS timestamptz) - min(at) FILTER (WHERE state = 'WAITING')), 0) AS oldest
                        FROM notification_mail WHERE state <> 'SENT'
                        """).param(Timestamp.from(clock.instant())).query().singleRow();
        Gauge.builder("hito.mails.waiting", () -> (Number) row.get("waiting"))
                .description("Mails that have not been sent yet.")
                .register(registry);
        Gauge.builder("hito.mails.waiting.seconds", () -> (Number) row.get("oldest"))
                .description("Age of the oldest waiting mail.")
                .register(registry);
        Gauge.builder("hito.mails.refused", () -> (Number) row.get("refused"))
                .description("Mails that the recipient's server rejected permanently.")
                .register(registry);
    }

    /** Newest first. */
    public PageOf<QueuedMail> page(Mail.@Nullable State state, @Nullable String after, int limit) {
        people.oversight().require();
        List<Mail> rows = mails.page(null, state, MyMails.cursor(after), limit + 1);
        PageOf<Mail> page = PageOf.cut(rows, limit, it -> Cursor.of(it.at(), it.id()));
        Map<UUID, PersonView> readers = people.all(readers(page.items()));
        return page.map(it -> line(it, readers));
    }

    private static List<UUID> readers(List<Mail> mails) {
        return mails.stream().flatMap(it -> Stream.ofNullable(it.person())).toList();
    }

    QueuedMail line(Mail mail) {
        return line(mail, people.all(readers(List.of(mail))));
    }

    private static QueuedMail line(Mail mail, Map<UUID, PersonView> readers) {
        PersonView reader = mail.person() == null ? null : readers.get(mail.person());
        return new QueuedMail(
                mail.id(),
                reader == null ? "" : reader.displayName(),
                mail.kind(),
                mail.at(),
                mail.state(),
                mail.tries(),
                mail.state() == Mail.State.WAITING ? mail.nextTry() : null,
                mail.lastError(),
                mail.sentAt());
    }

    private static @Nullable Instant instant(@Nullable Timestamp at) {
        return at == null ? null : at.toInstant();
    }
}
