package org.hito.firms.question;

import java.time.Clock;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.firms.need.NeedAnswered;
import org.hito.firms.service.QuestionSubjectWithdrawn;
import org.hito.organisation.contact.ContactMail;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Retracts questions that were sent to firms: ends the team's tasks to phone them, disables the mailed answer links and
 * discards unsent mails.
 */
@Component
public class QuestionRetraction {

    private static final Pattern LINK = Pattern.compile("/firms/([\\w-]+)");

    private final FirmQuestionTable table;
    private final FirmCalls calls;
    private final ContactMail mail;
    private final Clock clock;

    QuestionRetraction(FirmQuestionTable table, FirmCalls calls, ContactMail mail, Clock clock) {
        this.table = table;
        this.calls = calls;
        this.mail = mail;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(QuestionSubjectWithdrawn event) {
        for (FirmQuestion question : table.aboutNeedOrCharge(event.subject())) {
            retract(question);
            table.delete(question.id());
        }
    }

    /** The firm is asked about the new answer when its own date comes. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(NeedAnswered event) {
        table.aboutNeedOrCharge(event.need()).stream()
                .filter(it -> it.about() == FirmQuestionKind.OUTCOME && table.close(it.id(), clock.instant()))
                .forEach(this::retract);
    }

    /** The rows stay, because they are parts of the event and are annulled with it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void ofFirmEvent(UUID firmEvent) {
        table.aboutFirmEvent(firmEvent).forEach(this::retract);
    }

    void retract(FirmQuestion question) {
        UUID contact = question.contact();
        if (contact != null) {
            mail.discardUnsent(contact, text -> linksTo(text, question));
        }
        table.withdraw(question.id());
        calls.stop(question);
    }

    /** Only the hash of a link is stored, so the links of the mail are looked up. */
    private boolean linksTo(String text, FirmQuestion question) {
        return LINK.matcher(text)
                .results()
                .flatMap(it -> table.findBySecret(it.group(1)).stream())
                .anyMatch(it -> it.id().equals(question.id()));
    }
}
