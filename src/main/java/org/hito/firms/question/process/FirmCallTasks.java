package org.hito.firms.question.process;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.question.FirmCalls;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionTypes;
import org.hito.firms.question.FirmQuestions;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactMail;
import org.hito.organisation.contact.ContactPerson;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.organisation.register.Organisations;
import org.hito.platform.RequestCache;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Assigns the tasks to call a firm to the initiative's team. Each shows the firm, the subject of the call and the contacts. */
@Component
class FirmCallTasks implements TaskScopes, TaskSubjects, TaskAside {

    /** The working days within which a firm should be called (Hito's own choice). */
    private static final int TO_CALL = 10;

    private final FirmQuestions questions;
    private final FirmQuestionTypes questionTypes;
    private final WorkingDays days;
    private final ReachableContacts contacts;
    private final ContactMail mail;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final Contacts firmContacts;
    private final Organisations organisations;

    FirmCallTasks(
            FirmQuestions questions,
            FirmQuestionTypes questionTypes,
            WorkingDays days,
            ReachableContacts contacts,
            ContactMail mail,
            DateFormatter dateFormatter,
            MessageSource messages,
            Contacts firmContacts,
            Organisations organisations) {
        this.questions = questions;
        this.questionTypes = questionTypes;
        this.days = days;
        this.contacts = contacts;
        this.mail = mail;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.firmContacts = firmContacts;
        this.organisations = organisations;
    }

    @Override
    public Set<String> processes() {
        return Set.of(FirmCalls.PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        FirmQuestion it = question(businessKey);
        Instant usual = days.endOfWorkingDay(TO_CALL, it.askedAt());
        return new TaskScope(
                it.initiative(),
                null,
                questionTypes
                        .of(it)
                        .callBy(it)
                        .filter(end -> end.isBefore(usual) && end.isAfter(it.askedAt()))
                        .orElse(usual),
                Map.of("director", it.initiative(), "professional", it.initiative()));
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return TaskSubjects.byKey(businessKeys, this::subjectLabels);
    }

    private Map<UUID, String> subjectLabels(Collection<UUID> ids) {
        List<FirmQuestion> all = questions.ofTasks(ids);
        Map<UUID, String> about = questionTypes.subjects(all);
        return all.stream()
                .collect(Collectors.toMap(
                        FirmQuestion::id,
                        it -> about.containsKey(it.id())
                                ? it.firm().name() + " · " + about.get(it.id())
                                : it.firm().name()));
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        return question(task).map(this::background).toList();
    }

    private Section background(FirmQuestion question) {
        List<Line> lines = new ArrayList<>();
        questionTypes
                .of(question)
                .context(question)
                .forEach(it -> lines.add(new Line(it.text(), it.title(), it.path())));
        lines.add(new Line(mailStatus(question), text("business.call.mails"), null));
        return new Section(text("business.call.about"), true, lines);
    }

    @Override
    public List<Line> essentials(TaskFacts task) {
        return question(task).flatMap(it -> whomToCall(it).stream()).toList();
    }

    @Override
    public Optional<String> quickComment(TaskFacts task) {
        return task.process().equals(FirmCalls.PROCESS)
                ? Optional.of(text("business.call.unanswered"))
                : Optional.empty();
    }

    private List<Line> whomToCall(FirmQuestion question) {
        UUID firm = question.firm().id();
        List<Contact> readable = firmContacts.readable(organisations.known(firm));
        Set<String> listed = new HashSet<>();
        List<Line> lines = new ArrayList<>();
        for (Contact contact : readable) {
            ContactPerson person = contact.person();
            if (contact.isActive()
                    && contact.purpose() != ContactPurpose.NEWS
                    && person != null
                    && person.phone() != null
                    && !person.phone().isBlank()
                    && listed.add(contact.personKey())) {
                person.phoneNumbers().forEach(it -> lines.add(new Line(it.written(), person.name(), it.link())));
                if (person.phoneNumbers().isEmpty()) {
                    lines.add(new Line(person.phone(), person.name(), null));
                }
            }
        }
        lines.add(new Line(
                question.firm().name(),
                text(lines.isEmpty() ? "business.call.no-phone" : "business.call.contacts"),
                "/actors/" + firm));
        return lines;
    }

    /** Empty for other tasks, and for a completed one whose need or event was annulled. */
    private Stream<FirmQuestion> question(TaskFacts task) {
        return task.process().equals(FirmCalls.PROCESS)
                ? RequestCache.read(
                        new QuestionKey(task.businessKey()),
                        () -> questions.ofTasks(List.of(UUID.fromString(task.businessKey()))))
                        .stream()
                : Stream.empty();
    }

    private record QuestionKey(String businessKey) {}

    /** Describes whether the firm can be mailed now. A contact who consented after the task was created is named. */
    private String mailStatus(FirmQuestion it) {
        if (!mail.canSend()) {
            return text("business.call.mails.none");
        }
        return contacts.of(it.firm().id(), it.about().purpose())
                .map(who -> text(
                        "business.call.mails.now",
                        Objects.requireNonNull(who.person()).name(),
                        dateFormatter.day(who.consentedOn())))
                .orElseGet(() -> text("business.call.mails.nobody"));
    }

    private FirmQuestion question(String businessKey) {
        return questions.ofTask(UUID.fromString(businessKey));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
