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
import org.hito.firms.question.FirmAsk.Told;
import org.hito.initiative.Initiatives;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.platform.Actor;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormSubmission;
import org.hito.workflow.task.TaskForms;
import org.hito.workflow.task.Topic;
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
public class FirmLinks {

    private final FirmQuestionTable table;
    private final FirmAsks asks;
    private final FirmCalls calls;
    private final Initiatives initiatives;
    private final ReachableContacts contacts;
    private final TaskForms taskForms;
    private final DeployedForms deployed;
    private final CurrentActor currentActor;
    private final JsonMapper json;
    private final Clock clock;
    private final FormSubmission submission;

    FirmLinks(
            FirmQuestionTable table,
            FirmAsks asks,
            FirmCalls calls,
            Initiatives initiatives,
            ReachableContacts contacts,
            TaskForms taskForms,
            DeployedForms deployed,
            CurrentActor currentActor,
            JsonMapper json,
            Clock clock,
            FormSubmission submission) {
        this.table = table;
        this.asks = asks;
        this.calls = calls;
        this.initiatives = initiatives;
        this.contacts = contacts;
        this.taskForms = taskForms;
        this.deployed = deployed;
        this.currentActor = currentActor;
        this.json = json;
        this.clock = clock;
        this.submission = submission;
    }

    /**
     * The question that a link opens.
     *
     * @param told the context shown with the question
     * @param answered whether it accepts no further replies
     * @param over whether there is nothing left to answer
     * @param ended whether that is because the initiative has ended
     */
    public record Opened(FirmQuestion question, List<Told> told, boolean answered, boolean over, boolean ended) {}

    /** Changes nothing. */
    public Opened open(String secret) {
        return opened(table.behind(secret).filter(this::lasts).orElseThrow(FirmLinks::gone));
    }

    /** Returns a firm's unanswered questions, whether mailed or to be called, for the firm's signed-in user. */
    public List<Opened> waiting(UUID organisation) {
        return table.waiting(organisation).stream()
                .filter(this::open)
                .map(this::opened)
                .toList();
    }

    /** Returns the firm's latest invitation to each event, answered or not. */
    public Collection<FirmQuestion> invitations(UUID organisation) {
        return table.aboutEncounters(organisation).stream()
                .filter(it -> it.about() == Asked.INVITATION)
                .collect(Collectors.toMap(
                        FirmQuestion::encounter, Function.identity(), (last, earlier) -> last, LinkedHashMap::new))
                .values();
    }

    /** Opens a question for the firm's signed-in user. */
    public Opened ofFirm(UUID id, UUID organisation) {
        return opened(table.find(id)
                .filter(it -> it.firm().id().equals(organisation) && open(it))
                .orElseThrow(FirmLinks::gone));
    }

    private Opened opened(FirmQuestion question) {
        FirmAsk ask = asks.of(question);
        boolean ended = !initiatives.status(question.initiative()).open();
        return new Opened(
                question,
                ask.told(question),
                ask.known(question) || question.replies() >= question.about().replies(),
                ended || ask.over(question),
                ended);
    }

    private boolean lasts(FirmQuestion it) {
        Instant now = clock.instant();
        return it.askedAt().plus(it.about().lasts()).isAfter(now)
                && (writtenTo(it)
                        || it.about() == Asked.INVITATION && it.contact() != null && contacts.known(it.contact()))
                && open(it);
    }

    /** Whether the question's recipient still consents to mail. */
    public boolean writtenTo(FirmQuestion it) {
        return Optional.ofNullable(it.contact()).flatMap(contacts::still).isPresent();
    }

    /** Whether the question has not expired. */
    private boolean open(FirmQuestion it) {
        return asks.of(it)
                .until(it)
                .filter(end -> !end.isAfter(clock.instant()))
                .isEmpty();
    }

    /** Returns the form, without the fields whose values are already known. */
    public TaskForms.Handed handed(Opened opened) {
        FirmAsk ask = asks.of(opened.question());
        return taskForms.again(
                deployed.latest(ask.form()),
                ask.prefill(opened.question()),
                json.createObjectNode(),
                new Topic(null, null));
    }

    /** Stores the reply that a firm sent through its link. */
    @Transactional
    public void tell(String secret, ObjectNode sent) {
        Opened opened = open(secret);
        currentActor.as(Actor.PROCESS, () -> tell(opened, sent));
    }

    /** Stores the reply of the firm's signed-in user, and ends the task to call. */
    @Transactional
    public void tellSignedIn(Opened opened, ObjectNode sent) {
        calls.stop(tell(opened, sent));
    }

    private FirmQuestion tell(Opened opened, ObjectNode sent) {
        FirmQuestion question = opened.question();
        if (opened.answered() || opened.over() || !table.reply(question, clock.instant())) {
            throw StateMoved.slip("problem.outcome-told");
        }
        TaskForms.Handed form = handed(opened);
        ObjectNode answers =
                submission.accept(form.schema(), sent, form.initial(), null).data();
        asks.of(question).take(question, new FirmReply(answers, json));
        return question;
    }

    /**
     * Withdraws the recipient's consent to mail.
     *
     * @return whether the link still opens its question
     */
    @Transactional
    public boolean stop(String secret) {
        UUID contact = Objects.requireNonNull(open(secret).question().contact());
        currentActor.as(Actor.PROCESS, () -> {
            contacts.takeBack(contact);
            return contact;
        });
        return table.behind(secret).filter(this::lasts).isPresent();
    }

    private static NotFound gone() {
        return new NotFound("problem.firm-link-gone");
    }
}
