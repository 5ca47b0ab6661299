package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.ResourceBundle;
import org.hito.notification.smtp.SmtpErrorClassifier.Command;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SmtpErrorClassifierTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    MAIL_FROM | SIGN_IN_REQUIRED   | 530 5.7.0 Must issue a STARTTLS command first
                    RCPT_TO   | SIGN_IN_REQUIRED   | 530 5.7.57 Client not authenticated to send mail
                    DATA      | SIGN_IN_REQUIRED   | 530 denied
                    RCPT_TO   | SIGN_IN_REQUIRED   | 550 SMTP authentication is required
                    DATA      | QUOTA              | 550-5.4.5 Daily user sending limit exceeded.
                    RCPT_TO   | QUOTA              | 550 5.4.5 Daily SMTP relay limit exceeded for user
                    DATA      | QUOTA              | 554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException
                    RCPT_TO   | QUOTA              | 554 5.7.1 <a@test.example>: Recipient address rejected: You have exceeded your quota
                    DATA      | QUOTA              | 454 Throttling failure: Daily message quota exceeded
                    MAIL_FROM | QUOTA              | 552 mailbox over quota
                    RCPT_TO   | RELAY_DENIED       | 554 5.7.1 <a@test.example>: Relay access denied
                    RCPT_TO   | RELAY_DENIED       | 550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain
                    MAIL_FROM | SENDER_REJECTED    | 550 no
                    MAIL_FROM | SENDER_REJECTED    | 554 no
                    RCPT_TO   | SENDER_REJECTED    | 553 5.7.1 <h@test.example>: Sender address rejected: not owned by user
                    RCPT_TO   | SENDER_REJECTED    | 550 5.1.8 Access denied, bad outbound sender
                    RCPT_TO   | SENDER_REJECTED    | 554 5.7.1 Service unavailable; Client host [192.0.2.7] blocked
                    DATA      | SENDER_REJECTED    | 554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException
                    DATA      | SENDER_REJECTED    | 554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException
                    DATA      | SENDER_REJECTED    | 550 5.2.252 Sender throttled due to continuous send as denied errors.
                    MAIL_FROM | SERVER_BUSY        | 451 4.3.0 try again
                    RCPT_TO   | SERVER_BUSY        | 421 4.3.2 shutting down
                    RCPT_TO   | DEFERRED           | 450 4.2.0 greylisted
                    RCPT_TO   | DEFERRED           | 550 5.7.1 Recipient rate limit exceeded
                    RCPT_TO   | DEFERRED           | 554 Rate limit reached, try again later
                    RCPT_TO   | DEFERRED           | 550 5.2.1 too many messages for this recipient
                    RCPT_TO   | QUOTA              | 550 5.7.1 Sender rate limit exceeded
                    RCPT_TO   | QUOTA              | 550 5.1.90 rate limit for message recipients reached
                    MAIL_FROM | QUOTA              | 550 Rate limit exceeded
                    DATA      | QUOTA              | 550 Rate limit exceeded
                    RCPT_TO   | DEFERRED           | 450 4.2.1 too many messages for this recipient
                    RCPT_TO   | RELAY_DENIED       | 454 4.7.1 Relay access denied
                    MAIL_FROM | SENDER_REJECTED    | 550 5.7.0 Mail relay denied
                    MAIL_FROM | SERVER_BUSY        | 421 too many messages in this connection
                    RCPT_TO   | DEFERRED           | 452 4.2.2 quota exceeded
                    DATA      | DEFERRED           | 451 4.3.2 later
                    RCPT_TO   | RECIPIENT_REJECTED | 550 5.1.1 <quota@starttls.example> unknown
                    RCPT_TO   | RECIPIENT_REJECTED | 550 5.1.1 User unknown in relay recipient table
                    RCPT_TO   | RECIPIENT_REJECTED | 550 5.1.1 unknown, reported by 10.5.4.5
                    RCPT_TO   | RECIPIENT_REJECTED | 552 5.2.2 The email account that you tried to reach is over quota
                    RCPT_TO   | RECIPIENT_REJECTED | 552 Quota exceeded
                    DATA      | MESSAGE_REJECTED   | 554 5.7.1 looks like spam
                    DATA      | MESSAGE_REJECTED   | 552 5.3.4 Your message exceeded the message size limits
                    DATA      | MESSAGE_REJECTED   | 554 5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException
                    """)
    void aReplyConcernsTheSenderTheRecipientOrTheMessage(Command command, FailureReason reason, String reply) {
        assertThat(SmtpErrorClassifier.reason(command, Integer.parseInt(reply.substring(0, 3)), reply))
                .isEqualTo(reason);
    }

    @ParameterizedTest
    @EnumSource(FailureReason.class)
    void everyReasonIsExplainedInBothLanguages(FailureReason reason) {
        assertThat(explanation(reason, Locale.ROOT)).isNotBlank().isNotEqualTo(explanation(reason, Locale.ENGLISH));
    }

    private static String explanation(FailureReason reason, Locale language) {
        return ResourceBundle.getBundle(
                        "i18n.notification",
                        language,
                        ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES))
                .getString("notification.failure." + reason);
    }
}
