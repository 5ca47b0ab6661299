package org.hito.notification.smtp;

/** The mail server did not accept a mail. */
public class SendFailed extends RuntimeException {

    private final FailureReason reason;

    public SendFailed(FailureReason reason, String detail) {
        super(MailErrorText.text(detail));
        this.reason = reason;
    }

    public FailureReason reason() {
        return reason;
    }

    /** The server's reply or the technical error, on one line and without mail addresses. */
    public String detail() {
        return String.valueOf(getMessage());
    }
}
