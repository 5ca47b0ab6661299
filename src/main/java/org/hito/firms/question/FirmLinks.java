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
 * Addresses at which a firm answers what it was asked, without an account. Each opens one question and nothing else, and ends with
 * the consent of whoever got it; an invitation can be answered all the same. Opening one answers nothing: programs that look through
 * mails open every address in them.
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
     * What a link opens.
     *
     * @param told what the firm is asked about
     * @param answered whether nothing more can be said by it
     * @param over whether there is nothing to say any more
     * @param ended whether that is so because nobody of the initiative is there to read it
     */
    public record Opened(FirmQuestion question, List<Told> told, boolean answered, boolean over, boolean ended) {}

    /** Reads only. */
    public Opened open(String secret) {
        return opened(table.behind(secret).filter(this::lasts).orElseThrow(FirmLinks::gone));
    }

    /** What a firm was asked and has not answered, by mail or to be called, for somebody of it who is signed in. */
    public List<Opened> waiting(UUID organisation) {
        return table.waiting(organisation).stream()
                .filter(this::open)
                .map(this::opened)
                .toList();
    }

    /** The last invitation of a firm to each encounter, also where it has answered. */
    public Collection<FirmQuestion> invitations(UUID organisation) {
        return table.aboutEncounters(organisation).stream()
                .filter(it -> it.about() == Asked.INVITATION)
                .collect(Collectors.toMap(
                        FirmQuestion::encounter, Function.identity(), (last, earlier) -> last, LinkedHashMap::new))
                .values();
    }

    /** The same question, for somebody of the firm who is signed in. */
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

    /** Whether whoever got the question may still be written to. */
    public boolean writtenTo(FirmQuestion it) {
        return Optional.ofNullable(it.contact()).flatMap(contacts::still).isPresent();
    }

    /** Whether there is still something to answer. */
    private boolean open(FirmQuestion it) {
        return asks.of(it)
                .until(it)
                .filter(end -> !end.isAfter(clock.instant()))
                .isEmpty();
    }

    /** The form, asking only what is not known already. */
    public TaskForms.Handed handed(Opened opened) {
        FirmAsk ask = asks.of(opened.question());
        return taskForms.again(
                deployed.latest(ask.form()),
                ask.prefill(opened.question()),
                json.createObjectNode(),
                new Topic(null, null));
    }

    /** What the firm says, in its own name. */
    @Transactional
    public void tell(String secret, ObjectNode sent) {
        Opened opened = open(secret);
        currentActor.as(Actor.PROCESS, () -> tell(opened, sent));
    }

    /** The same by somebody of the firm who is signed in; nobody has to call any more. */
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
     * Whoever got the mail wants no more of them: the consent is taken back.
     *
     * @return whether the address still opens what it is about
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
