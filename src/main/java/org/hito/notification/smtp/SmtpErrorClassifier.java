package org.hito.notification.smtp;

import java.util.regex.Pattern;

/**
 * Classifies an SMTP error reply: does it concern this one mail or the sender's account? Servers report account problems
 * with 5xx codes at any command, so the code alone does not show that a mail is undeliverable. The enhanced status code (RFC
 * 3463) and the text decide.
 */
final class SmtpErrorClassifier {

    /** The command that the server replied to. */
    enum Command {
        MAIL_FROM,
        RCPT_TO,
        DATA
    }

    private static final Pattern SIGN_IN =
            any("^53[0458]", status("5.7.(8|9|57)"), "authentication (is )?required", "not authenticated", "starttls");

    /** Exchange reports these two faults of a single message in the same form as faults of the account. */
    private static final Pattern ONE_MESSAGE = any("InvalidRecipientsException", "MessageSubmissionExceededException");

    private static final Pattern SENDING_LIMIT = any(
            status("5.4.5|5.1.90|5.7.23[236]"),
            "SubmissionQuota",
            "\\b(sending|sender|submission|relay|daily|hourly|rate)[ -]?(quota|limit)",
            "too many (messages|e?mails)");

    private static final Pattern RATE = any(
            "\\brate[ -]?limit",
            "too many (messages|e?mails) (for|to) (this|the|that) (recipient|user|mailbox|address)");

    private static final Pattern ABOUT_SENDER = any(
            status("5.4.5|5.1.90|5.7.23[236]"),
            "SubmissionQuota",
            "\\b(sending|sender|submission|outbound|outgoing|your account)\\b");

    private static final Pattern QUOTA = any("quota");
    private static final Pattern FULL_MAILBOX = any("^.52", status("[45].2.2"), "mailbox", "inbox", "over ?quota");

    private static final Pattern RELAY = any(
            status("5.7.(54|64)"),
            "relay(ing)? (access )?(is )?(denied|not (permitted|allowed))",
            "(unable|not (permitted|allowed)) to relay");

    private static final Pattern SENDER = any(
            // bad sender address; throttled mailbox; failed SPF, DKIM or DMARC; no right to send as; banned sender
            status("5.1.[78]|5.2.25\\d|5.7.(2[0-7]|60|50[1-3]|6\\d\\d|70[58]|750)"),
            "^554[ -]5\\.2\\.0\\b",
            "STOREDRV\\.Submission",
            "sender (address )?(rejected|verify failed|not allowed)",
            "client host .*(rejected|blocked)",
            "address is not verified");

    private SmtpErrorClassifier() {}

    /** @param reply the whole reply, beginning with its code */
    static FailureReason reason(Command command, int code, String reply) {
        // An address in the reply may contain any of the words that are searched for.
        String text = MailErrorText.text(reply);
        if (code < 400) {
            // The connection ended without a reply.
            return command == Command.MAIL_FROM ? FailureReason.SERVER_BUSY : FailureReason.DEFERRED;
        }
        if (code == 421) {
            return FailureReason.SERVER_BUSY;
        }
        if (code < 500 && command == Command.RCPT_TO) {
            // A limit that such a reply names may be the recipient's, so it never pauses the queue.
            return RELAY.matcher(text).find() ? FailureReason.RELAY_DENIED : FailureReason.DEFERRED;
        }
        if (ONE_MESSAGE.matcher(text).find()) {
            return code < 500 ? FailureReason.DEFERRED : FailureReason.MESSAGE_REJECTED;
        }
        if (command == Command.RCPT_TO && isRecipientsRate(text)) {
            return FailureReason.DEFERRED;
        }
        if (SENDING_LIMIT.matcher(text).find() || isSendersQuota(command, text)) {
            return FailureReason.QUOTA;
        }
        if (RELAY.matcher(text).find()) {
            // Before a recipient is named, the refusal applies to every mail.
            return command == Command.MAIL_FROM ? FailureReason.SENDER_REJECTED : FailureReason.RELAY_DENIED;
        }
        if (SIGN_IN.matcher(text).find()) {
            return FailureReason.SIGN_IN_REQUIRED;
        }
        if (code < 500) {
            return command == Command.MAIL_FROM ? FailureReason.SERVER_BUSY : FailureReason.DEFERRED;
        }
        if (command == Command.MAIL_FROM || SENDER.matcher(text).find()) {
            return FailureReason.SENDER_REJECTED;
        }
        return command == Command.RCPT_TO ? FailureReason.RECIPIENT_REJECTED : FailureReason.MESSAGE_REJECTED;
    }

    /** A mailbox that receives too fast. The reply is about the sender only if it says so. */
    private static boolean isRecipientsRate(String text) {
        return RATE.matcher(text).find()
                && !ABOUT_SENDER.matcher(text).find()
                && !SENDER.matcher(text).find();
    }

    private static boolean isSendersQuota(Command command, String text) {
        return QUOTA.matcher(text).find()
                && (command == Command.MAIL_FROM || !FULL_MAILBOX.matcher(text).find());
    }

    /** Matches enhanced status codes, but no part of an IP address. */
    private static String status(String codes) {
        return "(?<![\\d.])(" + codes.replace(".", "\\.") + ")(?!\\.?\\d)";
    }

    private static Pattern any(String... alternatives) {
        return Pattern.compile(String.join("|", alternatives), Pattern.CASE_INSENSITIVE);
    }
}
