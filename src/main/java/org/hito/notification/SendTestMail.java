package org.hito.notification;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.MessageHold;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.notification.MailRenderer.RenderedMail;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.SendFailed;
import org.hito.platform.Permission;
import org.hito.platform.i18n.MessageFormatter;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.transaction.support.TransactionTemplate;

/** Lets an administrator check the mail settings. The test mail bypasses the queue: it is sent at once and never retried. */
@CommandRoute(
        name = "send-test-mail",
        summary = "Send a test mail; the status is 200 even if it was not sent, and the result explains why",
        page = "/mail-queue/test",
        operation = "mailQueue_sendTestMail",
        optionalBody = true,
        customPage = true,
        transactional = false)
public class SendTestMail implements InputCommand<None, SendTestMail.TestMailRequest, SendTestMail.TestMailResult> {

    private static final String KIND = "TEST";
    private static final int LONGEST_ADDRESS = 254;

    private final @Nullable MailTransport transport;
    private final MailRenderer mailRenderer;
    private final People people;
    private final MessageFormatter messageFormatter;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final MessageHold hold;
    private final MailPauseTable pause;

    SendTestMail(
            ObjectProvider<MailTransport> transport,
            MailRenderer mailRenderer,
            People people,
            MessageFormatter messageFormatter,
            AuditLog auditLog,
            TransactionTemplate transaction,
            Clock clock,
            MessageHold hold,
            MailPauseTable pause) {
        this.transport = transport.getIfAvailable();
        this.mailRenderer = mailRenderer;
        this.people = people;
        this.messageFormatter = messageFormatter;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.clock = clock;
        this.hold = hold;
        this.pause = pause;
    }

    /**
     * @param sent whether the mail server accepted the mail
     * @param reason the name of a {@link FailureReason}, or null if it was sent
     * @param explanation what happened and what to do next, in the caller's language
     * @param detail the server's reply or the technical error, or null if there is none
     */
    public record TestMailResult(
            boolean sent,
            @Nullable String reason,
            String explanation,
            @Nullable String detail) {}

    /** The address of the signed-in person, which is the default recipient. */
    public Optional<String> ownAddress() {
        UUID person = people.current().id();
        return Optional.ofNullable(people.addressees(List.of(person)).get(person))
                .map(Addressee::email);
    }

    /** @param to the recipient; null or blank for the administrator's own address */
    public record TestMailRequest(@Nullable String to) {}

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR).and(hold.permissionToSend());
    }

    @Override
    public TestMailResult execute(None none, TestMailRequest input, InputCheck check) {
        PersonView administrator = people.current();
        String to = input.to;
        String address = to == null || to.isBlank() ? ownAddress().orElse("") : to.strip();
        if (!isOneAddress(address)) {
            throw new BadInput("problem.test-mail-address");
        }
        TestMailResult result = send(administrator, address);
        // The audit log is permanent, so it does not record the address.
        transaction.executeWithoutResult(status -> auditLog.record(AuditEntry.of(
                AuditStream.SYSTEM,
                result.sent ? NotificationAuditEvents.TEST_SENT : NotificationAuditEvents.TEST_FAILED)));
        return result;
    }

    private TestMailResult send(PersonView administrator, String address) {
        if (transport == null || transport.displaysOnly()) {
            return failed(FailureReason.NO_SERVER, null);
        }
        Mail mail = mail(administrator, address);
        try {
            transport.send(mail, new Addressee(mail.id(), address, address), List.of());
            // The server takes mail, so the queue need not wait for the end of its pause.
            pause.retry(clock.instant());
            return new TestMailResult(
                    true, null, messageFormatter.format("notification.test.sent", Map.of("to", address)), null);
        } catch (SendFailed failure) {
            return failed(failure.reason(), failure.detail());
        }
    }

    private TestMailResult failed(FailureReason reason, @Nullable String detail) {
        return new TestMailResult(
                false,
                reason.name(),
                messageFormatter.format("notification.failure." + reason.name(), Map.of()),
                detail);
    }

    private Mail mail(PersonView administrator, String address) {
        Locale language = LocaleContextHolder.getLocale();
        RenderedMail renderedMail = mailRenderer.test(administrator.displayName(), language);
        Instant now = clock.instant();
        return new Mail(
                UUID.randomUUID(),
                null,
                null,
                address,
                KIND,
                language.getLanguage(),
                renderedMail.subject(),
                renderedMail.plain(),
                renderedMail.html(),
                null,
                now,
                Mail.State.WAITING,
                1,
                now,
                null,
                null);
    }

    private static boolean isOneAddress(String text) {
        if (text.length() > LONGEST_ADDRESS || !text.chars().allMatch(it -> it > ' ' && it <= '~')) {
            return false;
        }
        try {
            InternetAddress address = new InternetAddress(text, true);
            return !address.isGroup() && text.equals(address.getAddress());
        } catch (AddressException malformed) {
            return false;
        }
    }
}
