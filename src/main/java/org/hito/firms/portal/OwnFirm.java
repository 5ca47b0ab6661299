package org.hito.firms.portal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.question.FirmAnswerLinks;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.organisation.overview.FirmProfile;
import org.hito.organisation.overview.FirmProfiles;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Loads the data of the firm to which the current user's account belongs. Other users have no such firm. */
@Component
public class OwnFirm {

    private final People people;
    private final Organisations organisations;
    private final FirmProfiles profiles;
    private final FirmAnswerLinks firmAnswerLinks;
    private final OwnFirmEvents firmEvents;
    private final RecordNeed needs;
    private final TaskForms taskForms;
    private final DeployedForms deployed;
    private final JsonMapper json;
    private final ReachableContacts contacts;

    OwnFirm(
            People people,
            Organisations organisations,
            FirmProfiles profiles,
            FirmAnswerLinks firmAnswerLinks,
            OwnFirmEvents firmEvents,
            RecordNeed needs,
            TaskForms taskForms,
            DeployedForms deployed,
            JsonMapper json,
            ReachableContacts contacts) {
        this.people = people;
        this.organisations = organisations;
        this.profiles = profiles;
        this.firmAnswerLinks = firmAnswerLinks;
        this.firmEvents = firmEvents;
        this.needs = needs;
        this.taskForms = taskForms;
        this.deployed = deployed;
        this.json = json;
        this.contacts = contacts;
    }

    public Organisation get() {
        return organisations.known(id());
    }

    UUID id() {
        UUID firm = people.current().organisation();
        if (firm == null) {
            throw new NotFound("problem.not-found");
        }
        return firm;
    }

    /** Returns the current user's own valid consents, and never those of colleagues. */
    public List<Contact> consents() {
        return contacts.consentsOfAccount(people.current().id(), id());
    }

    public FirmProfile profile() {
        return profiles.toItself(get());
    }

    /** Returns the firm's unanswered questions. */
    public List<FirmAnswerLinks.OpenedQuestion> questions() {
        return firmAnswerLinks.waiting(id());
    }

    /** Returns the current and upcoming events to which the firm is invited, with its replies. */
    public List<OwnFirmEvent> firmEvents() {
        return firmEvents.of(id());
    }

    /** Returns the initiatives in which the firm takes part and can state a need. */
    public List<Initiative> initiatives() {
        String firm = id().toString();
        return organisations.initiativesOfItself(id()).stream()
                .filter(it -> it.status().isActive())
                .filter(it -> needs.firms(it.id()).stream()
                        .anyMatch(named -> named.value().equals(firm)))
                .toList();
    }

    public Initiative initiative(UUID id) {
        return initiatives().stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.initiative-not-found"));
    }

    /** The form in which the firm states a need. */
    public TaskForms.PreparedForm needForm() {
        return taskForms.withEarlierAnswers(
                deployed.latest(RecordNeed.FORM),
                RecordNeed.OF_ITSELF,
                json.createObjectNode(),
                new StartFormSubject(null, null));
    }

    public FirmAnswerLinks.OpenedQuestion question(UUID id) {
        return firmAnswerLinks.ofFirm(id, id());
    }

    public TaskForms.PreparedForm form(FirmAnswerLinks.OpenedQuestion openedQuestion) {
        return firmAnswerLinks.form(openedQuestion);
    }
}
