package org.hito.firms.question;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.firms.question.FirmQuestionType.ContextLine;
import org.hito.initiative.Initiatives;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets a firm answer a question through a secret link, without an account. A link opens only its own question, and stops
 * working when its recipient withdraws consent, except for invitations. Opening a link answers nothing, because mail
 * scanners open every link.
 */
@Component
public class FirmAnswerLinks {

    private final FirmQuestionTable table;
    private final FirmQuestionTypes questionTypes;
    private final FirmCalls calls;
    private final Initiatives initiatives;
    private final ReachableContacts contacts;
    private final TaskForms taskForms;
    private final DeployedForms deployed;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;
    private final FormSubmission submission;
    private final InitiativeLocks locks;

    FirmAnswerLinks(
            FirmQuestionTable table,
            FirmQuestionTypes questionTypes,
            FirmCalls calls,
            Initiatives initiatives,
            ReachableContacts contacts,
            TaskForms taskForms,
            DeployedForms deployed,
            CurrentUser currentUser,
            JsonMapper json,
            Clock clock,
            FormSubmission submission,
            InitiativeLocks locks) {
        this.table = table;
        this.questionTypes = questionTypes;
        this.calls = calls;
        this.initiatives = initiatives;
        this.contacts = contacts;
        this.taskForms = taskForms;
        this.deployed = deployed;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
        this.submission = submission;
        this.locks = locks;
    }

    /**
     * The question that a link opens.
     *
     * @param told the context shown with the question
     * @param answered whether it accepts no further replies
     * @param over whether there is nothing left to answer
     * @param ended whether that is because the initiative has ended
     */
    public record OpenedQuestion(
            FirmQuestion question, List<ContextLine> told, boolean answered, boolean over, boolean ended) {}

    /** Changes nothing. */
    public OpenedQuestion open(String secret) {
        return opened(table.findBySecret(secret).filter(this::isLinkValid).orElseThrow(FirmAnswerLinks::gone));
    }

    /** Returns a firm's unanswered questions, whether mailed or to be called, for the firm's signed-in user. */
    public List<OpenedQuestion> waiting(UUID organisation) {
        return table.waiting(organisation).stream()
                .filter(this::open)
                .map(this::opened)
                .toList();
    }

    /** Returns the firm's latest invitation to each event, answered or not. */
    public Collection<FirmQuestion> invitations(UUID organisation) {
        return table.aboutFirmEvents(organisation).stream()
                .filter(it -> it.about() == FirmQuestionKind.INVITATION)
                .collect(Collectors.toMap(
                        FirmQuestion::encounter, Function.identity(), (last, earlier) -> last, LinkedHashMap::new))
                .values();
    }

    /** Opens a question for the firm's signed-in user. */
    public OpenedQuestion ofFirm(UUID id, UUID organisation) {
        return opened(table.find(id)
                .filter(it -> it.firm().id().equals(organisation) && open(it))
                .orElseThrow(FirmAnswerLinks::gone));
    }

    private OpenedQuestion opened(FirmQuestion question) {
        FirmQuestionType ask = questionTypes.of(question);
        boolean ended = !initiatives.status(question.initiative()).open();
        return new OpenedQuestion(
                question,
                ask.context(question),
                ask.alreadyAnswered(question)
                        || question.replies() >= question.about().replies(),
                ended || ask.readOnly(question),
                ended);
    }

    private boolean isLinkValid(FirmQuestion it) {
        Instant now = clock.instant();
        return it.askedAt().plus(it.about().validity()).isAfter(now)
                && (contactStillConsents(it)
                        || it.about() == FirmQuestionKind.INVITATION
                                && it.contact() != null
                                && contacts.known(it.contact()))
                && open(it);
    }

    /** Whether the question's recipient still consents to mail. */
    public boolean contactStillConsents(FirmQuestion it) {
        return Optional.ofNullable(it.contact()).flatMap(contacts::ifActive).isPresent();
    }

    /** Whether the question has not expired. */
    private boolean open(FirmQuestion it) {
        return questionTypes
                .of(it)
                .until(it)
                .filter(end -> !end.isAfter(clock.instant()))
                .isEmpty();
    }

    /** Returns the form, without the fields whose values are already known. */
    public TaskForms.PreparedForm form(OpenedQuestion openedQuestion) {
        FirmQuestionType ask = questionTypes.of(openedQuestion.question());
        return taskForms.withEarlierAnswers(
                deployed.latest(ask.form()),
                ask.prefill(openedQuestion.question()),
                json.createObjectNode(),
                new StartFormSubject(null, null));
    }

    /** Stores the reply that a firm sent through its link. */
    @Transactional
    public void submitReply(String secret, ObjectNode sent) {
        table.findBySecret(secret).ifPresent(it -> locks.lock(it.initiative()));
        OpenedQuestion openedQuestion = open(secret);
        currentUser.as(ActingUser.PROCESS, () -> submitReply(openedQuestion, sent));
    }

    /** Stores the reply of the firm's signed-in user, and ends the task to call. */
    @Transactional
    public void submitReplySignedIn(OpenedQuestion openedQuestion, ObjectNode sent) {
        calls.stop(submitReply(openedQuestion, sent));
    }

    private FirmQuestion submitReply(OpenedQuestion openedQuestion, ObjectNode sent) {
        FirmQuestion question = openedQuestion.question();
        if (openedQuestion.answered() || openedQuestion.over() || !table.reply(question, clock.instant())) {
            throw StateConflict.harmless("problem.outcome-told");
        }
        TaskForms.PreparedForm form = form(openedQuestion);
        ObjectNode answers =
                submission.accept(form.schema(), sent, form.initial(), null).data();
        questionTypes.of(question).saveReply(question, new FirmReply(answers, json));
        return question;
    }

    /**
     * Withdraws the recipient's consent to mail.
     *
     * @return whether the link still opens its question
     */
    @Transactional
    public boolean unsubscribe(String secret) {
        UUID contact = Objects.requireNonNull(open(secret).question().contact());
        currentUser.as(ActingUser.PROCESS, () -> {
            contacts.withdrawConsent(contact);
            return contact;
        });
        return table.findBySecret(secret).filter(this::isLinkValid).isPresent();
    }

    private static NotFound gone() {
        return new NotFound("problem.firm-link-gone");
    }
}
